package io.gokafka.broker.feature.balance.plan;

import io.gokafka.api.BrokerId;
import io.gokafka.api.request.DescribeBalance.Reason;
import java.util.List;
import java.util.UUID;

/**
 * The changes that the planner proposes. Immutable.
 *
 * @param steps at most one per partition. They can run in any order, because the disks have room for all of them at once
 * @param unrepaired the number of partitions that keep a replica on a lost broker
 */
public record Plan(List<Step> steps, int unrepaired) {
    /** Nothing to do. */
    public static final Plan EMPTY = new Plan(List.of(), 0);

    /**
     * The change to one partition. Both lists have the preferred leader first.
     *
     * @param bytes the amount that the new replicas must copy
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

        /** False if only the preferred leader changes. */
        public boolean isMove() {
            return reason != Reason.LEADERS;
        }
    }
}
