package io.gokafka.api.request;

/**
 * Lets the cluster delete the objects that it has retained since a recovery, a loss of objects, or the appearance of a second copy of the
 * cluster. Records that exist only in those objects are then lost.
 */
public record ResumeTierDeletion() implements Request<ResumeTierDeletion.Result> {
    @Override
    public Destination.AnyBroker destination() {
        return new Destination.AnyBroker();
    }

    /**
     * Deletion continues in the background.
     *
     * @param partitions the number of partitions in which it had been stopped
     * @param isStoreResumed whether it had been stopped for the whole store
     */
    public record Result(int partitions, boolean isStoreResumed) implements Response {}
}
