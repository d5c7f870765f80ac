package io.gokafka.api.request;

import java.util.OptionalInt;

/**
 * Raises the cluster's feature level, also while {@code hold-feature-level} holds the level. The change is durable, and cannot be taken back:
 * a broker that does not know the new level cannot start afterwards. The request can be repeated.
 *
 * <p>Fails with {@link ErrorCode#INVALID_REQUEST}, and changes nothing, when the level is below the cluster's level, when a broker does not know
 * the level, or when a broker does not answer.
 *
 * @param level from 0; empty for the highest level that any broker knows
 * @param validateOnly only say whether it could be done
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
