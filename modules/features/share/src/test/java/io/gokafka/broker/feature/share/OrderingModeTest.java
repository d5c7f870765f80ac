package io.gokafka.broker.feature.share;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.request.AlterGroupConfig;
import io.gokafka.api.request.AlterTopicConfig.Change;
import io.gokafka.api.request.AlterTopicConfig.Operation;
import io.gokafka.api.request.DescribeConfig;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.FindCoordinator;
import io.gokafka.api.request.ShareGroupHeartbeat;
import io.gokafka.broker.lifecycle.RunningBroker;
import io.gokafka.broker.lifecycle.WholeBrokers;
import io.gokafka.tck.consensus.Await;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Changes of a queue's ordering mode, which involve the asked broker, the group's coordinator and the metadata's leader. */
@Tag("ci")
@SuppressWarnings("NullAway.Init") // the field is set before all tests
final class OrderingModeTest {
    private static final String MODE = "share.ordering.mode";
    private static final String LIMIT = "share.delivery.count.limit";

    private static WholeBrokers cluster;

    @BeforeAll
    static void start(@TempDir Path folder) {
        cluster = new WholeBrokers(folder).startCluster(3, "offsets-topic-partitions=3");
        cluster.retry(new FindCoordinator("any"));
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @Test
    void allBrokersKnowTheModeWhenAnyBrokerHasChangedIt() {
        for (String group : List.of("a", "b", "c")) {
            for (RunningBroker asked : cluster.running()) {
                Await.result(cluster.submit(asked, alter(group, set(MODE, "key"))));
                assertEverywhere(group, MODE, "key");

                Await.result(cluster.submit(asked, new AlterGroupConfig(group, List.of(), true, false)));
                assertEverywhere(group, MODE, "none");
            }
        }
    }

    @Test
    void workersKeepTheModeFromChangingInAnyWay() {
        String group = "ordered";
        cluster.ask(alter(group, set(MODE, "key")));
        heartbeat(group, ShareGroupHeartbeat.JOIN);

        for (AlterGroupConfig change : List.of(
                alter(group, set(LIMIT, "3"), set(MODE, "none")),
                alter(group, new Change(MODE, Operation.DELETE, Optional.empty())),
                new AlterGroupConfig(group, List.of(set(LIMIT, "3")), true, false),
                new AlterGroupConfig(group, List.of(set(MODE, "none")), false, true))) {
            assertEquals(ErrorCode.GROUP_NOT_EMPTY, cluster.refusal(change).code(), change::toString);
        }
        assertEverywhere(group, MODE, "key");
        assertEverywhere(group, LIMIT, "5");

        cluster.ask(alter(group, set(MODE, "key"), set(LIMIT, "4")));
        heartbeat(group, ShareGroupHeartbeat.LEAVE);
        cluster.ask(alter(group, set(MODE, "none")));
        assertEverywhere(group, MODE, "none");
        assertEverywhere(group, LIMIT, "4");
    }

    @Test
    void badInputAndDryRunsChangeNothing() {
        String group = "plain";
        cluster.ask(new AlterGroupConfig(group, List.of(set(MODE, "key")), false, true));
        heartbeat(group, ShareGroupHeartbeat.JOIN);

        String unknown = cluster.refusal(alter(group, set(MODE, "fifo"))).message();
        assertTrue(unknown.contains("none or key"), unknown);
        assertEquals(
                ErrorCode.GROUP_NOT_EMPTY,
                cluster.refusal(alter(group, set(MODE, "key"))).code());
        assertEquals(
                ErrorCode.INVALID_CONFIG,
                cluster.refusal(alter(group, set(MODE, "key"), set("__ordering.step", "store")))
                        .code());
        assertEverywhere(group, MODE, "none");
    }

    private static void heartbeat(String group, int epoch) {
        cluster.retry(new ShareGroupHeartbeat(group, "ann", epoch, Optional.of(List.of("jobs")), Optional.empty()));
    }

    private static AlterGroupConfig alter(String group, Change... changes) {
        return new AlterGroupConfig(group, List.of(changes), false, false);
    }

    private static Change set(String name, String value) {
        return new Change(name, Operation.SET, Optional.of(value));
    }

    private static void assertEverywhere(String group, String name, String value) {
        assertEquals(
                List.of(value, value, value),
                cluster.askAll(new DescribeConfig(new DescribeConfig.Resource.Group(group))).stream()
                        .flatMap(answer -> answer.entries().stream())
                        .filter(entry -> entry.name().equals(name))
                        .map(entry -> entry.value().orElseThrow())
                        .toList());
    }
}
