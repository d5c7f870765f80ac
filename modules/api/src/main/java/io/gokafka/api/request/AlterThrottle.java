package io.gokafka.api.request;

import io.gokafka.api.BrokerId;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Changes the rate at which brokers copy partitions to new replicas. The change also applies to moves in progress, and survives restarts.
 *
 * <p>Rates are in bytes per second, 0 or more, with {@link Long#MAX_VALUE} for no limit. {@link #REMOVE} removes a rate, and an empty one
 * is left unchanged.
 *
 * @param broker the broker to throttle; empty for the cluster-wide rates, which apply to brokers without their own
 * @param send the total rate at which a broker sends, Kafka's {@code leader.replication.throttled.rate}
 * @param receive the total rate at which a broker receives, Kafka's {@code follower.replication.throttled.rate}
 * @param validateOnly whether to validate the request without applying it
 */
public record AlterThrottle(Optional<BrokerId> broker, OptionalLong send, OptionalLong receive, boolean validateOnly)
        implements Request<AlterThrottle.Result> {
    /**
     * Passed instead of a rate to remove it. A broker falls back to the cluster's rate, and the cluster to the {@code move-rate} setting.
     */
    public static final long REMOVE = -1;

    @Override
    public Destination.AnyBroker destination() {
        return new Destination.AnyBroker();
    }

    /** The changes were applied, or passed validation. */
    public record Result() implements Response {}
}
