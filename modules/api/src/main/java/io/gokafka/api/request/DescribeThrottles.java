package io.gokafka.api.request;

import io.gokafka.api.BrokerId;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Tells how fast brokers may copy partitions to new replicas. All rates are in bytes a second; {@link Long#MAX_VALUE} is no limit. */
public record DescribeThrottles() implements Request<DescribeThrottles.Result> {
    @Override
    public Destination.AnyBroker destination() {
        return new Destination.AnyBroker();
    }

    /**
     * The rates. A broker's own rate comes first, then the cluster's, then the configured one.
     *
     * @param configured the setting {@code move-rate} of the broker that answers; no limit while the cluster has a broker of an earlier version
     * @param throttles what {@link AlterThrottle} has set
     */
    public record Result(long configured, List<Throttle> throttles) implements Response {
        public Result {
            throttles = List.copyOf(throttles);
        }

        /** What is set for a broker, or for the cluster when {@code broker} is empty. */
        public Throttle setFor(Optional<BrokerId> broker) {
            return throttles.stream()
                    .filter(throttle -> throttle.broker().equals(broker))
                    .findFirst()
                    .orElse(new Throttle(broker, OptionalLong.empty(), OptionalLong.empty()));
        }

        /** The rate at which a broker may send; for an empty {@code broker}, a broker without its own rate. */
        public long send(Optional<BrokerId> broker) {
            return setFor(broker).send().orElse(setFor(Optional.empty()).send().orElse(configured));
        }

        /** The same for receiving. */
        public long receive(Optional<BrokerId> broker) {
            return setFor(broker)
                    .receive()
                    .orElse(setFor(Optional.empty()).receive().orElse(configured));
        }
    }

    /**
     * The rates that are set for a broker; a rate that is not set is empty.
     *
     * @param broker empty for the cluster
     */
    public record Throttle(Optional<BrokerId> broker, OptionalLong send, OptionalLong receive) {}
}
