package io.gokafka.broker.feature.balance.plan;

import io.gokafka.api.BrokerId;
import io.gokafka.api.request.DescribeBalance.Reason;
import java.util.List;
import java.util.UUID;

/**
 * What the planner would change. Immutable.
 *
 * @param steps at most one for each partition. They may be taken in any order: the disks have room for all of them at once
 * @param unrepaired how many partitions keep a replica on a lost broker
 */
public record Plan(List<Step> steps, int unrepaired) {
    /** Nothing to do. */
    public static final Plan EMPTY = new Plan(List.of(), 0);

    /**
     * The change of one partition. Both lists have the preferred leader first.
     *
     * @param bytes what the new replicas copy
     */
    public record Step(
            UUID topicId,
            String topic,
            int partition,
            List<BrokerId> from,
            List<BrokerId> to,
            long bytes,
            Reason reason) {

        /** The brokers that get a new replica. */
        public List<BrokerId> added() {
            return to.stream().filter(broker -> !from.contains(broker)).toList();
        }

        /** False when only the preferred leader changes. */
        public boolean isMove() {
            return reason != Reason.LEADERS;
        }
    }
}
