package io.gokafka.api.request;

import io.gokafka.api.BrokerId;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Describes the rates at which brokers may copy partitions to new replicas. Rates are in bytes per second, with {@link Long#MAX_VALUE} for
 * no limit.
 */
public record DescribeThrottles() implements Request<DescribeThrottles.Result> {
    @Override
    public Destination.AnyBroker destination() {
        return new Destination.AnyBroker();
    }

    /**
     * The rates. A broker's own rate overrides the cluster's, which overrides the configured one.
     *
     * @param configured the responding broker's {@code move-rate} setting
     * @param throttles the rates set with {@link AlterThrottle}
     */
    public record Result(long configured, List<Throttle> throttles) implements Response {
        public Result {
            throttles = List.copyOf(throttles);
        }

        /** The rates set for a broker, or for the cluster if {@code broker} is empty. */
        public Throttle setFor(Optional<BrokerId> broker) {
            return throttles.stream()
                    .filter(throttle -> throttle.broker().equals(broker))
                    .findFirst()
                    .orElse(new Throttle(broker, OptionalLong.empty(), OptionalLong.empty()));
        }

        /** The effective send rate of a broker or, if {@code broker} is empty, of any broker without its own rate. */
        public long send(Optional<BrokerId> broker) {
            return setFor(broker).send().orElse(setFor(Optional.empty()).send().orElse(configured));
        }

        /** Like {@link #send}, for the receive rate. */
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
