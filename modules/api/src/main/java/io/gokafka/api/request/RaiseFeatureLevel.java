package io.gokafka.api.request;

import java.util.OptionalInt;

/**
 * Raises the cluster's feature level, even if {@code hold-feature-level} is holding it. The change is durable and irreversible, so a broker
 * that does not support the new level can no longer start. The request is idempotent.
 *
 * <p>Fails with {@link ErrorCode#INVALID_REQUEST}, changing nothing, if the level is below the cluster's, or if any broker does not support
 * it or does not respond.
 *
 * @param level 0 or more; empty for the highest level that any broker supports
 * @param validateOnly whether to validate the request without applying it
 */
public record RaiseFeatureLevel(OptionalInt level, boolean validateOnly) implements Request<RaiseFeatureLevel.Result> {
    @Override
    public Destination.AnyBroker destination() {
        return new Destination.AnyBroker();
    }

    /**
     * The two levels are equal when there was nothing to raise.
     *
     * @param previousLevel the cluster's level before the request
     * @param level the cluster's level after the request; with {@code validateOnly}, the level that the cluster would have
     */
    public record Result(int previousLevel, int level) implements Response {}
}
