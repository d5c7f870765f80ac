package io.gokafka.api.request;

/**
 * An object of a tiered partition, which holds either the batches of an offset range or an index of such objects.
 *
 * @param from the first offset
 * @param end the offset after the last offset
 * @param term the term of the leader that uploaded the object
 * @param number the number of earlier changes to the partition's object list
 * @param id a hash of the object and its position
 * @param size the object's size in bytes
 * @param checksum the CRC-32C of the object
 * @param bytes the size of the batches in the range of offsets
 * @param maxTimestamp the highest timestamp of records and markers, in milliseconds since the epoch; -1 for none
 * @param maxRecordTimestamp the same, excluding transaction markers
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
