package io.gokafka.api.request;

/**
 * Reads a part of a feature's state, so that another cluster can import that part. Changes nothing, except for {@link #STANDBY}. The answer has only what the client may
 * read. Fails with {@code UNSUPPORTED} when no feature has such a kind of state.
 *
 * @param kind {@code offsets}, {@code queues}, {@code group-settings}, {@code schemas}, {@code acls}, {@code quotas}, {@link #METADATA} or
 *     {@link #STANDBY}
 * @param part a group's name for the first three kinds; otherwise empty, or what an earlier answer has named
 */
public record ExportState(String kind, String part) implements Request<ExportState.Result> {
    /** A kind without state. The broker answers when the broker knows all metadata that was committed before the request, and fails otherwise. */
    public static final String METADATA = "metadata";

    /**
     * A kind without state, with which a standby confirms that its mirror of a schedule topic has not been promoted. The part is the
     * topic's name, a space and the standby's cluster ID. Requires read permission on the topic.
     */
    public static final String STANDBY = "schedule-standby";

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
