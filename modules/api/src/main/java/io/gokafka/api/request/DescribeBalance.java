package io.gokafka.api.request;

import io.gokafka.api.BrokerId;
import io.gokafka.api.TopicPartition;
import java.util.List;
import java.util.OptionalLong;

/**
 * Tells what balance and repair are doing, or what they would do. Changes nothing. The leader of the metadata answers.
 *
 * @param dryRun whether to make a plan for the cluster as it is now, whatever the mode is. Every broker that is up must answer for that
 */
public record DescribeBalance(boolean dryRun) implements Request<DescribeBalance.Result> {
    /** The most steps that an answer lists. */
    public static final int MOST_STEPS = 1_000;

    @Override
    public Destination.AnyBroker destination() {
        return new Destination.AnyBroker();
    }

    /** Whether the cluster moves replicas by itself. */
    public enum Mode {
        /** The cluster was upgraded, and no operator has started or paused balance and repair yet. */
        NOT_STARTED,
        /** Balance and repair work. */
        ON,
        /** An operator has paused balance and repair. */
        PAUSED
    }

    /** Why a partition changes. A partition with several reasons has the first of them. */
    public enum Reason {
        /** A replica is on a lost broker. */
        REPAIR,
        /** The replicas can be spread over more racks. */
        RACKS,
        /** A disk is much fuller than another disk. */
        DISK,
        /** A broker has more replicas than another broker. */
        REPLICAS,
        /** A broker is the preferred leader of more partitions than another broker. */
        LEADERS
    }

    /**
     * The state of balance and repair.
     *
     * @param activity a few words for people, such as "at rest" or what the next plan waits for
     * @param isAtRest whether balance is on, has checked the cluster as it is now, and has found nothing to do
     * @param attention what an operator should do something about, each in a sentence or two
     * @param drained the brokers that are {@linkplain DrainBroker drained}
     * @param lost the brokers that have been down for so long that their replicas are made again elsewhere
     * @param pinned how many partitions are {@linkplain PinPartitions pinned}
     * @param isRepairBlocked whether a repair is due, and all or a part of the repair cannot start
     * @param left what remains of the running plan; in a dry run, the whole new plan
     * @param steps only in a dry run: the first {@link #MOST_STEPS} steps of the plan
     */
    public record Result(
            Mode mode,
            String activity,
            boolean isAtRest,
            List<String> attention,
            List<BrokerId> drained,
            List<BrokerId> lost,
            int pinned,
            boolean isRepairBlocked,
            Work left,
            List<Step> steps)
            implements Response {
        public Result {
            attention = List.copyOf(attention);
            drained = List.copyOf(drained);
            lost = List.copyOf(lost);
            steps = List.copyOf(steps);
        }
    }

    /**
     * The size of a plan.
     *
     * @param moves partitions that get a new replica
     * @param leaderChanges partitions that only get another preferred leader
     * @param bytes what the new replicas copy. A move in progress counts in full
     * @param secondsLeft at the pace of the plan so far; empty until a move of the plan is complete
     */
    public record Work(int moves, int leaderChanges, long bytes, OptionalLong secondsLeft) {
        /** Nothing to do. */
        public static final Work NONE = new Work(0, 0, 0, OptionalLong.empty());
    }

    /**
     * A change of one partition. Both lists have the preferred leader first.
     *
     * @param bytes what the new replicas copy
     */
    public record Step(TopicPartition partition, List<BrokerId> from, List<BrokerId> to, long bytes, Reason reason) {
        public Step {
            from = List.copyOf(from);
            to = List.copyOf(to);
        }
    }
}
