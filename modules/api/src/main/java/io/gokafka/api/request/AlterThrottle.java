package io.gokafka.api.request;

import io.gokafka.api.BrokerId;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Changes how fast brokers copy partitions to new replicas. The change applies to copies in progress, and outlasts restarts. Fails with {@code
 * UNSUPPORTED} while a broker of the cluster is of a version without throttles.
 *
 * <p>A rate is in bytes a second, 0 or more; {@link Long#MAX_VALUE} is no limit. {@link #REMOVE} removes a rate, and an empty rate stays as it is.
 *
 * @param broker whose rates; empty for the cluster's, which apply to the brokers without their own
 * @param send for all copies that a broker sends, Kafka's {@code leader.replication.throttled.rate}
 * @param receive for all copies that a broker receives, Kafka's {@code follower.replication.throttled.rate}
 * @param validateOnly only say whether it could be done
 */
public record AlterThrottle(Optional<BrokerId> broker, OptionalLong send, OptionalLong receive, boolean validateOnly)
        implements Request<AlterThrottle.Result> {
    /** In the place of a rate: a broker goes back to the cluster's rate, and the cluster to the setting {@code move-rate}. */
    public static final long REMOVE = -1;

    @Override
    public Destination.AnyBroker destination() {
        return new Destination.AnyBroker();
    }

    /** The rates are changed, or could be. */
    public record Result() implements Response {}
}
