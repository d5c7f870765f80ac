package io.gokafka.api.request;

/**
 * The position from which a group resumes.
 *
 * @param offset the offset of the next record to read, 0 or more. -1 and -2 mean no position: some Kafka clients commit them to clear one,
 *     and then start at the end or the beginning
 * @param metadata arbitrary text from the member
 * @param commitTime when it was committed, in milliseconds since the epoch; set by the coordinator
 * @param term the term of the last record read, or -1 (KIP-320)
 */
public record CommittedOffset(long offset, String metadata, long commitTime, long term) {
    /** An offset from a member that does not track terms. */
    public CommittedOffset(long offset, String metadata, long commitTime) {
        this(offset, metadata, commitTime, -1);
    }

    /** The lowest offset that may be stored. */
    public static final long MIN_OFFSET = -2;

    /** The maximum length of the metadata, in characters. */
    public static final int MAX_METADATA = 4096;

    /** An offset without metadata. */
    public static CommittedOffset of(long offset) {
        return new CommittedOffset(offset, "", 0);
    }
}
