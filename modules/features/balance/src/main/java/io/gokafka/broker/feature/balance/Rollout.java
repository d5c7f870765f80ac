package io.gokafka.broker.feature.balance;

import io.gokafka.api.BrokerId;
import io.gokafka.api.request.DescribeBalance.Reason;
import io.gokafka.api.request.DescribeBalance.Work;
import io.gokafka.broker.feature.balance.metadata.BalanceImage;
import io.gokafka.broker.feature.balance.plan.Plan.Step;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.ClusterImage.PartitionKey;
import io.gokafka.broker.metadata.ClusterImage.Placement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Stream;

/** Starts the steps of one plan a few at a time, and tracks their progress. Times are {@link System#nanoTime} values. Not thread-safe. */
final class Rollout {
    /** Every leader change makes clients refresh their metadata. */
    static final int LEADER_CHANGES_A_SECOND = 100;

    private static final long SECOND = Duration.ofSeconds(1).toNanos();

    /** For estimates, moving an empty partition takes as long as copying this many bytes. */
    private static final long BYTES_OF_OVERHEAD = 8 << 20;

    private final boolean isRepair;
    private final long beganAt;
    private final long totalEffort;
    private final List<Step> running = new ArrayList<>();
    private List<Step> pending;
    private long changedLeadersAt;

    Rollout(List<Step> steps, long now) {
        this.pending = steps;
        this.isRepair = steps.stream().anyMatch(step -> step.reason() == Reason.REPAIR);
        this.beganAt = now;
        this.changedLeadersAt = now - SECOND;
        this.totalEffort = effort(sizeOf(steps));
    }

    /** The size of these steps, without a time estimate. */
    static Work sizeOf(List<Step> steps) {
        int moves = (int) steps.stream().filter(Step::isMove).count();
        long bytes = steps.stream().mapToLong(Step::bytes).sum();
        return new Work(moves, steps.size() - moves, bytes, OptionalLong.empty());
    }

    private static long effort(Work work) {
        return work.bytes() + work.moves() * BYTES_OF_OVERHEAD;
    }

    boolean isRepair() {
        return isRepair;
    }

    boolean hasPending() {
        return !pending.isEmpty();
    }

    boolean isActive() {
        return hasPending() || !running.isEmpty();
    }

    /** Drops the steps that have not been started. */
    void abandon() {
        pending = List.of();
    }

    /** Forgets the steps whose moves have finished or never began. */
    void follow(Census census) {
        running.removeIf(step -> !census.moving().containsKey(new PartitionKey(step.topicId(), step.partition())));
    }

    /**
     * Takes the steps that may start now.
     *
     * @param maxPerBroker the maximum number of concurrent moves to one broker
     */
    List<Step> next(ClusterImage image, Census census, Members members, int maxPerBroker, long now) {
        Map<BrokerId, Integer> incoming = incoming(image, census, members);
        int leaderChanges = now - changedLeadersAt >= SECOND ? LEADER_CHANGES_A_SECOND : 0;
        List<Step> taken = new ArrayList<>();
        List<Step> left = new ArrayList<>();
        for (Step step : pending) {
            if (!step.isMove() && leaderChanges > 0) {
                leaderChanges--;
                changedLeadersAt = now;
                taken.add(step);
            } else if (step.isMove() && hasSlots(step, incoming, maxPerBroker)) {
                step.added().forEach(broker -> incoming.merge(broker, 1, Integer::sum));
                taken.add(step);
                running.add(step);
            } else {
                left.add(step);
            }
        }
        pending = left;
        return taken;
    }

    private static boolean hasSlots(Step step, Map<BrokerId, Integer> incoming, int most) {
        for (BrokerId broker : step.to()) {
            if (incoming.getOrDefault(broker, 0) >= most && !step.from().contains(broker)) {
                return false;
            }
        }
        return true;
    }

    /** A move whose leader is down copies nothing, and a repair does not wait for other kinds of move. */
    private Map<BrokerId, Integer> incoming(ClusterImage image, Census census, Members members) {
        List<BrokerId> alive = members.alive();
        Map<BrokerId, Integer> incoming = new HashMap<>();
        census.moving().forEach((key, move) -> {
            ClusterImage.Leader leader = image.leaders().get(key);
            if (leader != null && alive.contains(leader.broker()) && (!isRepair || isRepair(image, key, move))) {
                move.replicas().stream()
                        .filter(broker -> !move.from().contains(broker))
                        .forEach(broker -> incoming.merge(broker, 1, Integer::sum));
            }
        });
        return incoming;
    }

    private boolean isRepair(ClusterImage image, PartitionKey key, Placement move) {
        return !Collections.disjoint(move.from(), BalanceImage.of(image).lost())
                || running.stream().anyMatch(step -> key.equals(new PartitionKey(step.topicId(), step.partition())));
    }

    /** The steps that are pending or in progress. */
    Work left(long now) {
        Work left = sizeOf(Stream.concat(running.stream(), pending.stream()).toList());
        long done = totalEffort - effort(left);
        if (done <= 0 || left.moves() == 0) {
            return left;
        }
        double seconds = (double) (now - beganAt) / SECOND * effort(left) / done;
        return new Work(left.moves(), left.leaderChanges(), left.bytes(), OptionalLong.of(Math.round(seconds)));
    }
}
