package io.gokafka.broker.metadata.decision;

import io.gokafka.api.BrokerId;
import io.gokafka.api.consensus.Throttles;
import io.gokafka.api.request.AlterThrottle;
import io.gokafka.api.request.DescribeThrottles;
import io.gokafka.api.request.DescribeThrottles.Throttle;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.ClusterRecord;
import io.gokafka.broker.metadata.ClusterState;
import io.gokafka.broker.state.Decision;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/** Changes and resolves the throttles that limit how fast logs are copied to new replicas. Pure. */
public final class ThrottleDecisions {
    private ThrottleDecisions() {}

    /** Changes the rates of a broker or of the cluster. Removing a rate that is not set is not an error. */
    public static Decision<AlterThrottle.Result> alter(ClusterState state, AlterThrottle request) {
        ClusterImage image = state.view();
        request.broker().ifPresent(image::requireBroker);
        Throttle before = setFor(image, request.broker());
        Throttle after = changed(before, request);
        return ClusterDecisions.decision(
                request.validateOnly() || after.equals(before)
                        ? List.of()
                        : List.of(new ClusterRecord.ThrottleSet(after)),
                new AlterThrottle.Result());
    }

    private static Throttle setFor(ClusterImage image, Optional<BrokerId> broker) {
        return describe(image, Throttles.UNLIMITED).setFor(broker);
    }

    private static Throttle changed(Throttle before, AlterThrottle request) {
        return new Throttle(
                before.broker(), changed(before.send(), request.send()), changed(before.receive(), request.receive()));
    }

    private static OptionalLong changed(OptionalLong before, OptionalLong wanted) {
        if (wanted.isEmpty()) {
            return before;
        }
        if (wanted.getAsLong() < AlterThrottle.REMOVE) {
            throw new RequestException(
                    ErrorCode.INVALID_CONFIG,
                    "a throttle must be at least 0 bytes per second, not " + wanted.getAsLong());
        }
        return wanted.getAsLong() == AlterThrottle.REMOVE ? OptionalLong.empty() : wanted;
    }

    /**
     * The rates as operators see them.
     *
     * @param configured this broker's {@code move-rate}
     */
    public static DescribeThrottles.Result describe(ClusterImage image, long configured) {
        return new DescribeThrottles.Result(configured, image.throttles());
    }

    /** Converts the rates to the form that the consensus plugin takes. */
    public static Throttles inForce(DescribeThrottles.Result rates) {
        Map<BrokerId, Throttles.Rates> own = new HashMap<>();
        rates.throttles().forEach(each -> each.broker().ifPresent(id -> own.put(id, ratesOf(rates, each.broker()))));
        return new Throttles(ratesOf(rates, Optional.empty()), own);
    }

    /** Kafka allows a rate of 0. It becomes 1 byte/s here, which stalls a copy just as well. */
    private static Throttles.Rates ratesOf(DescribeThrottles.Result rates, Optional<BrokerId> broker) {
        return new Throttles.Rates(Math.max(1, rates.send(broker)), Math.max(1, rates.receive(broker)));
    }
}
