package io.gokafka.api.request;

/**
 * Requests a backup, which starts after this request. {@link DescribeBackups} reports the outcome. Fails with {@code OBJECT_STORE_FAILED}
 * if the brokers have no object store.
 *
 * @param full whether to upload all records again
 */
public record CreateBackup(boolean full) implements Request<CreateBackup.Result> {
    @Override
    public Destination.AnyBroker destination() {
        return new Destination.AnyBroker();
    }

    /**
     * The request has been committed, and survives a broker failure.
     *
     * @param ticket a number that increases with each request
     */
    public record Result(long ticket) implements Response {}
}
