package io.gokafka.api.request;

/**
 * An object of a tiered partition. The object has the batches of a range of offsets, or is an index of such objects.
 *
 * @param from the first offset
 * @param end the offset after the last offset
 * @param term in which the partition's leader has uploaded the object
 * @param number how many changes the partition's list of objects had before
 * @param id a hash of the object and its place
 * @param size the object's size in bytes
 * @param checksum the CRC-32C of the object
 * @param bytes the size of the batches in the range of offsets
 * @param maxTimestamp the highest timestamp of records and markers, in milliseconds since 1970; -1 for none
 * @param maxRecordTimestamp the same without the markers of transactions
 * @param objects how many objects an index object lists; 0 for an object with batches
 */
public record TieredObject(
        long from,
        long end,
        long term,
        long number,
        long id,
        int size,
        int checksum,
        long bytes,
        long maxTimestamp,
        long maxRecordTimestamp,
        int objects) {
    /** Whether the object lists other objects. */
    public boolean isIndex() {
        return objects > 0;
    }
}
