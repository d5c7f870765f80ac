package io.gokafka.api.request;

/**
 * Reads part of a feature's state for another cluster to import. It changes nothing, except with {@link #STANDBY}, and returns only what
 * the client may read. Fails with {@code UNSUPPORTED} if no feature has this kind of state.
 *
 * @param kind {@code offsets}, {@code queues}, {@code group-settings}, {@code schemas}, {@code acls}, {@code quotas}, {@link #METADATA} or
 *     {@link #STANDBY}
 * @param part a group's name for the first three kinds; otherwise empty, or a part named by an earlier response
 */
public record ExportState(String kind, String part) implements Request<ExportState.Result> {
    /**
     * A kind without state. The request succeeds once the broker has all the metadata that was committed before it, and fails otherwise.
     */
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
     * The exported part.
     *
     * @param data in a format internal to the brokers
     */
    @SuppressWarnings("ArrayRecordComponent") // opaque bytes that are never compared
    public record Result(byte[] data) implements Response {}
}
