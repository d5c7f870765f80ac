package io.gokafka.broker.feature.balance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.request.AlterBalance;
import io.gokafka.api.request.DescribeBalance;
import io.gokafka.api.request.DescribeStatus;
import io.gokafka.broker.lifecycle.WholeBrokers;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Balance as an operator sees it, on a whole broker. */
@Tag("slow")
final class BalanceRequestsTest {
    @Test
    void aNewClusterBalancesItselfAndRemembersAPause(@TempDir Path folder) {
        try (WholeBrokers brokers = new WholeBrokers(folder).startCluster(1)) {
            assertEquals(
                    DescribeBalance.Mode.ON,
                    brokers.ask(new DescribeBalance(true)).mode());
            assertEquals(
                    Optional.of(DescribeBalance.Mode.ON),
                    brokers.ask(new DescribeStatus()).balance().map(DescribeBalance.Result::mode));
            assertTrue(brokers.page("/metrics").contains("gokafka_cluster_balance_on 1"));

            brokers.ask(new AlterBalance(true));
            brokers.stopLast();
            brokers.ready("node0");

            assertEquals(
                    DescribeBalance.Mode.PAUSED,
                    brokers.ask(new DescribeBalance(false)).mode());
        }
    }
}
