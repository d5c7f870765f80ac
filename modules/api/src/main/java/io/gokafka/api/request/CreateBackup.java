package io.gokafka.api.request;

/**
 * Asks for a backup that begins after this request. {@link DescribeBackups} tells the outcome. Fails with {@code OBJECT_STORE_FAILED} when the brokers have no store.
 *
 * @param full whether all records are uploaded again
 */
public record CreateBackup(boolean full) implements Request<CreateBackup.Result> {
    @Override
    public Destination.AnyBroker destination() {
        return new Destination.AnyBroker();
    }

    /**
     * The request is stored, and outlasts a failed broker.
     *
     * @param ticket rises with each request
     */
    public record Result(long ticket) implements Response {}
}
