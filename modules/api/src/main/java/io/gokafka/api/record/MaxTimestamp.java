package io.gokafka.api.record;

/** The highest timestamp in a batch's header, which some producers leave out. */
public final class MaxTimestamp {
    private MaxTimestamp() {}

    /** Whether it is there: it is never below that of the first record. */
    public static boolean isIn(RecordBatch batch) {
        return batch.maxTimestamp() >= batch.baseTimestamp();
    }

    /**
     * Makes it that of a batch's records, and returns it. The checksum is made anew, so the batch must have been checked before.
     *
     * @throws InvalidBatchException when one of the records cannot be read; nothing is changed then
     */
    public static long set(RecordBatch batch, RawRecords records) {
        long highest = Long.MIN_VALUE;
        for (RawRecord record : records) {
            highest = Math.max(highest, record.timestamp());
        }
        set(batch, highest);
        return highest;
    }

    /** The same with a timestamp that the caller has found, in milliseconds since 1970. */
    public static void set(RecordBatch batch, long highest) {
        batch.buffer().putLong(BatchLayout.MAX_TIMESTAMP, highest);
        batch.seal();
    }
}
