package io.gokafka.broker.feature.balance;

import io.gokafka.api.BrokerId;
import io.gokafka.api.request.DescribeBalance;
import io.gokafka.api.request.DescribeBalance.Mode;
import io.gokafka.api.request.DescribeBalance.Work;
import io.gokafka.broker.feature.balance.metadata.BalanceImage;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What the {@link Balancer} found in its last pass. Immutable.
 *
 * @param restsAt the metadata for which there is nothing to rebalance; empty while rebalancing is working or waiting
 * @param repairObstacle why a repair that is due cannot start, and what to do
 * @param overdue see {@link Members}
 */
record Progress(
        String activity, Optional<Basis> restsAt, Work left, Optional<String> repairObstacle, Set<BrokerId> overdue) {
    static final String AT_REST = "at rest";
    static final String CHECKING = "checking the cluster";

    /** The progress before this broker's first pass as metadata leader. */
    static final Progress NONE = new Progress(CHECKING, Optional.empty(), Work.NONE, Optional.empty(), Set.of());

    /** The inputs that a plan was based on. */
    record Basis(Members members, Census census) {}

    /**
     * Builds the response to a request.
     *
     * @param isAtRest whether {@link #restsAt} still matches the cluster
     */
    DescribeBalance.Result describe(
            BalanceImage balance, boolean isAtRest, Work work, List<DescribeBalance.Step> steps) {
        String now = switch (balance.mode()) {
            case NOT_STARTED -> "not started since the upgrade";
            case PAUSED -> "paused";
            case ON -> activity.equals(AT_REST) && !isAtRest ? CHECKING : activity;
        };
        return new DescribeBalance.Result(
                balance.mode(),
                now,
                isAtRest && balance.mode() == Mode.ON,
                BalanceMessages.attention(balance, repairObstacle),
                balance.drained().stream().sorted().toList(),
                balance.lost().stream().sorted().toList(),
                balance.pins().values().stream().mapToInt(Set::size).sum(),
                repairObstacle.isPresent(),
                work,
                steps);
    }
}
