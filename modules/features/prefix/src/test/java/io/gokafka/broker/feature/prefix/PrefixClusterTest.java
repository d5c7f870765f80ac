package io.gokafka.broker.feature.prefix;

import static io.gokafka.api.request.PrefixLimit.MAX_BYTES;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.request.Acks;
import io.gokafka.api.request.AlterPrefixLimits;
import io.gokafka.api.request.AlterQuotas;
import io.gokafka.api.request.CreatePartitions;
import io.gokafka.api.request.CreateTopic;
import io.gokafka.api.request.DeleteRecords;
import io.gokafka.api.request.DeleteTopic;
import io.gokafka.api.request.DescribePrefixLimits;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Failure;
import io.gokafka.api.request.Metadata;
import io.gokafka.api.request.PrefixLimit;
import io.gokafka.api.request.Produce;
import io.gokafka.api.request.Request;
import io.gokafka.api.security.QuotaEntity;
import io.gokafka.api.security.QuotaType;
import io.gokafka.broker.fake.TestBatches;
import io.gokafka.broker.lifecycle.WholeBrokers;
import io.gokafka.tck.consensus.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The limits of prefixes with several brokers and automatic creation. */
@Tag("slow")
final class PrefixClusterTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final String ORDERS = "shop.orders";

    @TempDir
    private Path folder;

    /** The file storage counts deleted records until their segment is gone. */
    @Test
    void theBytesOfAllLeadersCountOnceAndEmptyingMakesRoomAfterAnElection() {
        try (WholeBrokers cluster = new WholeBrokers(folder).startCluster(3, Map.of("storage", "file"))) {
            limit(cluster, Map.of(MAX_BYTES, 25_000L));
            cluster.retry(new CreateTopic(ORDERS, 3, 3, Map.of("retention.ms", "-1"), false));
            IntStream.range(0, 3).forEach(partition -> cluster.retry(write(partition, 10_000)));
            await(cluster, each -> each.isFull() && each.bytes() / 10_000 == 3 && each.unmeasuredPartitions() == 0);

            cluster.stopMetadataLeader();
            assertTrue(cluster.ask(new DescribePrefixLimits())
                    .prefixes()
                    .getFirst()
                    .isFull());
            cluster.retry(new DeleteRecords(ORDERS, 0, 1, TIMEOUT));
            assertEquals(1, cluster.retry(write(0, 2_000)).baseOffset());
            await(cluster, each -> !each.isFull() && each.bytes() >= 22_000);
        }
    }

    @Test
    void onlyPartitionsThatComeOrGoCountForTheMutationRate() {
        try (WholeBrokers cluster = new WholeBrokers(folder).startCluster(1)) {
            // The burst is 0.011 partitions, so each change leaves a debt. A new rate begins without debt.
            rate(cluster, 0.001);
            cluster.ask(new CreateTopic("a", 1, 1, Map.of(), true));
            assertEquals(
                    ErrorCode.INVALID_REPLICATION_FACTOR,
                    cluster.refusal(new CreateTopic("a", 1, 9, Map.of(), false)).code());

            List<Request<?>> changes = List.of(
                    new CreateTopic("a", 1, 1, Map.of(), false),
                    new CreatePartitions("a", 2, List.of(), false),
                    new DeleteTopic("a"),
                    new Metadata(List.of("a"), false, true));
            for (Request<?> change : changes) {
                cluster.ask(change);
                assertTrue(
                        cluster.refusal(new CreateTopic("b", 1, 1, Map.of(), false))
                                .message()
                                .contains("controller_mutation_rate"),
                        change::toString);
                assertEquals(List.of(ErrorCode.OVERLOADED), firstUse(cluster, "b"));
                rate(cluster, 0.001 * (2 + changes.indexOf(change)));
            }
        }
    }

    private static List<ErrorCode> firstUse(WholeBrokers cluster, String topic) {
        return cluster.ask(new Metadata(List.of(topic), false, true)).failures().values().stream()
                .map(Failure::code)
                .toList();
    }

    private static void rate(WholeBrokers cluster, double rate) {
        cluster.retry(new AlterQuotas(
                new QuotaEntity(Optional.of(QuotaEntity.DEFAULT), Optional.empty()),
                Map.of(QuotaType.CONTROLLER_MUTATION_RATE, rate),
                List.of(),
                false));
    }

    private static void limit(WholeBrokers cluster, Map<PrefixLimit, Long> limits) {
        cluster.retry(new AlterPrefixLimits("shop.", limits, List.of(), false));
    }

    private static Produce write(int partition, int bytes) {
        return new Produce(ORDERS, partition, Acks.ALL, TestBatches.plain("x".repeat(bytes)), TIMEOUT);
    }

    private static void await(WholeBrokers cluster, Predicate<DescribePrefixLimits.Prefix> wanted) {
        Await.until(
                "all brokers know the use",
                () -> cluster.askAll(new DescribePrefixLimits()).stream()
                        .allMatch(each -> each.prefixes().stream().anyMatch(wanted)));
    }
}
