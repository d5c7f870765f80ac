package io.gokafka.api.request;

import io.gokafka.api.BrokerId;
import io.gokafka.api.TopicPartition;
import java.util.List;
import java.util.OptionalLong;

/**
 * Describes what automatic balancing and repair are doing, or would do, without changing anything. The metadata leader handles it.
 *
 * @param dryRun whether to compute a plan for the cluster's current state, regardless of the mode. This requires a response from every live
 *     broker
 */
public record DescribeBalance(boolean dryRun) implements Request<DescribeBalance.Result> {
    /** The maximum number of steps in a response. */
    public static final int MAX_STEPS = 1_000;

    @Override
    public Destination.AnyBroker destination() {
        return new Destination.AnyBroker();
    }

    /** Whether the cluster moves replicas automatically. */
    public enum Mode {
        /** The cluster was upgraded, and no operator has started or paused balancing and repair since. */
        NOT_STARTED,
        /** Balancing and repair are enabled. */
        ON,
        /** An operator has paused balancing and repair. */
        PAUSED
    }

    /** Why a partition is being changed. If several reasons apply, the first one is reported. */
    public enum Reason {
        /** A replica is on a lost broker. */
        REPAIR,
        /** The replicas can be spread over more racks. */
        RACKS,
        /** One disk is much fuller than another. */
        DISK,
        /** One broker has more replicas than another. */
        REPLICAS,
        /** One broker is the preferred leader of more partitions than another. */
        LEADERS
    }

    /**
     * The state of balancing and repair.
     *
     * @param activity a short human-readable status, such as "at rest" or what the next plan is waiting for
     * @param isAtRest whether balancing is on and has found nothing to do in the cluster's current state
     * @param attention problems that need an operator's attention, each in a sentence or two
     * @param drained the brokers that are {@linkplain DrainBroker drained}
     * @param lost the brokers that have been down long enough for their partitions to be re-replicated elsewhere
     * @param pinned the number of {@linkplain PinPartitions pinned} partitions
     * @param isRepairBlocked whether a repair is due but some or all of it cannot start
     * @param left what remains of the running plan; in a dry run, the whole new plan
     * @param steps in a dry run, the first {@link #MAX_STEPS} steps of the plan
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
     * @param moves the number of partitions that get a new replica
     * @param leaderChanges the number of partitions that only get a new preferred leader
     * @param bytes the bytes that the new replicas must copy, counting moves in progress in full
     * @param secondsLeft an estimate from the plan's rate so far; empty until one of its moves has completed
     */
    public record Work(int moves, int leaderChanges, long bytes, OptionalLong secondsLeft) {
        /** Nothing to do. */
        public static final Work NONE = new Work(0, 0, 0, OptionalLong.empty());
    }

    /**
     * A change to one partition. Both lists have the preferred leader first.
     *
     * @param bytes the bytes that the new replicas must copy
     */
    public record Step(TopicPartition partition, List<BrokerId> from, List<BrokerId> to, long bytes, Reason reason) {
        public Step {
            from = List.copyOf(from);
            to = List.copyOf(to);
        }
    }
}
