package io.gokafka.api.request;

/**
 * Makes the cluster adopt the brokers' {@code object-store} as it is, replacing a store that was lost. Fails with {@code
 * OBJECT_STORE_FAILED} if the store belongs to another cluster.
 */
public record ClaimStore() implements Request<ClaimStore.Result> {
    @Override
    public Destination.AnyBroker destination() {
        return new Destination.AnyBroker();
    }

    /**
     * The store now belongs to the cluster.
     *
     * @param store the store's URL
     * @param isChanged false if the cluster had already adopted it
     */
    public record Result(String store, boolean isChanged) implements Response {}
}
