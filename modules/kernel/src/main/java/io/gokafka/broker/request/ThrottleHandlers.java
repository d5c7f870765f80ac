package io.gokafka.broker.request;

import io.gokafka.api.request.AlterThrottle;
import io.gokafka.api.request.DescribeThrottles;
import io.gokafka.api.request.RequestContext;
import io.gokafka.broker.metadata.control.ClusterMetadata;
import io.gokafka.broker.metadata.decision.ThrottleDecisions;
import java.util.OptionalLong;

/**
 * Changes and describes the throttles on replication to new replicas.
 *
 * @param configured this broker's {@code move-rate}, in bytes per second
 */
record ThrottleHandlers(ClusterMetadata metadata, MetadataBarrier barrier, long configured, ConsensusLimits consensus) {
    void addTo(RequestRouter router) {
        router.addBlocking(AlterThrottle.class, this::alter);
        router.addBlocking(DescribeThrottles.class, (_, _) -> ThrottleDecisions.describe(metadata.image(), configured));
    }

    private AlterThrottle.Result alter(AlterThrottle request, RequestContext context) throws InterruptedException {
        if (isLimit(request.send()) || isLimit(request.receive())) {
            consensus.checkThrottles();
        }
        return barrier.change(request, () -> metadata.alterThrottle(request), context);
    }

    private static boolean isLimit(OptionalLong rate) {
        return rate.isPresent() && rate.getAsLong() >= 0 && rate.getAsLong() < Long.MAX_VALUE;
    }
}
