package io.gokafka.api.request;

/** Lets the cluster delete the objects that it has kept since a recovery. The records that only those objects have are lost then. */
public record ResumeTierDeletion() implements Request<ResumeTierDeletion.Result> {
    @Override
    public Destination.AnyBroker destination() {
        return new Destination.AnyBroker();
    }

    /**
     * The deletion goes on in the background.
     *
     * @param partitions in how many partitions the deletion had been stopped
     */
    public record Result(int partitions) implements Response {}
}
