package io.gokafka.api.request;

/**
 * Reads a part of a feature's state, so that another cluster can import that part. Changes nothing. The answer has only what the client may
 * read. Fails with {@code UNSUPPORTED} when no feature has such a kind of state.
 *
 * @param kind {@code offsets}, {@code queues}, {@code group-settings}, {@code schemas}, {@code acls}, {@code quotas} or {@link #METADATA}
 * @param part a group's name for the first three kinds; otherwise empty, or what an earlier answer has named
 */
public record ExportState(String kind, String part) implements Request<ExportState.Result> {
    /** A kind without state. The broker answers when the broker knows all metadata that was committed before the request, and fails otherwise. */
    public static final String METADATA = "metadata";

    @Override
    public Destination.AnyBroker destination() {
        return new Destination.AnyBroker();
    }

    /**
     * The part.
     *
     * @param data in a format that only brokers read
     */
    @SuppressWarnings("ArrayRecordComponent") // bytes that are only passed on
    public record Result(byte[] data) implements Response {}
}
