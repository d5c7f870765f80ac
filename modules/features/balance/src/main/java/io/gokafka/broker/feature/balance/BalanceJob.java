package io.gokafka.broker.feature.balance;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.DescribeBalance;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.feature.balance.metadata.BalanceImage;
import io.gokafka.broker.feature.balance.plan.Plan;
import io.gokafka.broker.feature.balance.plan.Planner;
import io.gokafka.broker.metadata.ClusterImage;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs a {@link Balancer} while this broker is the metadata leader, and reports on it.
 *
 * <p>Threading: one worker calls {@link #pass}; the other methods are thread-safe.
 */
final class BalanceJob {
    private final ClusterAccess cluster;
    private final BalanceSettings settings;
    private final LongSupplier nanos;
    private final Semaphore dryRuns = new Semaphore(1);
    private @Nullable Balancer balancer;
    private volatile Progress progress = Progress.NONE;

    /** {@code nanos} is a clock like {@link System#nanoTime}. */
    BalanceJob(ClusterAccess cluster, BalanceSettings settings, LongSupplier nanos) {
        this.cluster = cluster;
        this.settings = settings;
        this.nanos = nanos;
    }

    /** A change of metadata voters starts a new term with the same leader, so the balancer stops only when another broker leads. */
    void pass() throws InterruptedException {
        ClusterAccess.Role role = cluster.role();
        if (role == ClusterAccess.Role.FOLLOWER) {
            balancer = null;
            progress = Progress.NONE;
        } else if (role == ClusterAccess.Role.LEADER) {
            Balancer running = balancer == null ? new Balancer(cluster, settings, nanos) : balancer;
            balancer = running;
            progress = running.pass();
        }
    }

    /** Whether a plan is in progress, in which case a finished move may free a slot. */
    boolean isMoving() {
        return progress.left().moves() > 0;
    }

    /** The state as of the last pass. Call on the metadata leader. */
    DescribeBalance.Result describe() {
        ClusterImage image = cluster.image();
        Progress last = progress;
        return last.describe(BalanceImage.of(image), isAtRest(last, image), last.left(), List.of());
    }

    /**
     * Plans for the cluster as it is now. Call on the metadata leader; waits for all live brokers. Dry runs are serialized, because each
     * holds the sizes of all logs, and repair needs the same threads.
     */
    DescribeBalance.Result dryRun() throws InterruptedException {
        if (!dryRuns.tryAcquire()) {
            throw new RequestException(ErrorCode.OVERLOADED, "another rebalance dry run is in progress; try again");
        }
        try {
            return plan();
        } finally {
            dryRuns.release();
        }
    }

    private DescribeBalance.Result plan() throws InterruptedException {
        ClusterImage image = cluster.image();
        Progress last = progress;
        Members members = members(last, image);
        BrokerStats stats = cluster.ask(members.alive());
        Plan plan = cluster.compute(
                () -> Planner.balance(stats.toLayout(image, members, new Health(cluster, image)::hasLeader)));
        List<DescribeBalance.Step> shown = plan.steps().stream()
                .limit(DescribeBalance.MAX_STEPS)
                .map(step -> new DescribeBalance.Step(
                        new TopicPartition(step.topic(), step.partition()),
                        step.from(),
                        step.to(),
                        step.bytes(),
                        step.reason()))
                .toList();
        return last.describe(BalanceImage.of(image), isAtRest(last, image), Rollout.sizeOf(plan.steps()), shown);
    }

    /** A script that has just added a broker must not be told that the cluster is at rest based on an earlier pass. */
    private boolean isAtRest(Progress last, ClusterImage image) {
        return last.restsAt()
                .filter(basis -> basis.members().equals(members(last, image))
                        && basis.census().isOf(image))
                .isPresent();
    }

    private Members members(Progress last, ClusterImage image) {
        return new Members(cluster.brokers(image), BalanceImage.of(image), last.overdue());
    }
}
