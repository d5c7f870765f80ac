package io.gokafka.broker.feature.links;

import static io.gokafka.api.request.PrefixLimit.MAX_PARTITIONS;
import static io.gokafka.api.request.PrefixLimit.MAX_RETENTION;
import static io.gokafka.broker.feature.links.LinkedSource.FAST_ROUNDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.request.AlterPrefixLimits;
import io.gokafka.api.request.CheckLink;
import io.gokafka.api.request.CreateLink;
import io.gokafka.api.request.DescribeLinks;
import io.gokafka.api.request.DescribePrefixLimits;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Failure;
import io.gokafka.api.request.LinkScope;
import io.gokafka.api.request.Metadata;
import io.gokafka.broker.lifecycle.WholeBrokers;
import io.gokafka.tck.consensus.Await;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A link keeps the limits of prefixes. */
@Tag("slow")
final class LinkLimitsTest {
    private static final String ORDERS = "shop.orders";

    @TempDir
    private Path folder;

    @AutoClose
    private final LinkedSource old = new LinkedSource();

    @Test
    void aLinkAndAFirstUseKeepTheLimits() {
        try (WholeBrokers cluster = new WholeBrokers(folder).startCluster(1, FAST_ROUNDS)) {
            cluster.retry(new AlterPrefixLimits(
                    "shop.", Map.of(MAX_PARTITIONS, 1L, MAX_RETENTION, 3_600_000L), List.of(), false));
            old.source.createTopic(ORDERS, 1, Map.of("retention.ms", "3600000"));
            cluster.ask(new CreateLink("old", old.contact, LinkScope.ofTopics(ORDERS), 0));
            await(cluster, each -> each.partitions() == 1);

            old.source.createTopic("shop.more", 1, Map.of());
            assertTrue(cluster.ask(new CheckLink(old.contact, LinkScope.ofTopics("shop.more")))
                    .obstacles()
                    .toString()
                    .contains("max-partitions"));
            old.source.configure(ORDERS, "retention.ms", "-1");
            awaitProblem(cluster, "max-retention");
            old.source.growTo(ORDERS, 2);
            awaitProblem(cluster, "max-partitions");
            assertEquals(List.of(ErrorCode.STATE_LIMIT_REACHED), firstUse(cluster, "shop.new"));
        }
    }

    private static List<ErrorCode> firstUse(WholeBrokers cluster, String topic) {
        return cluster.ask(new Metadata(List.of(topic), false, true)).failures().values().stream()
                .map(Failure::code)
                .toList();
    }

    private static void await(WholeBrokers cluster, Predicate<DescribePrefixLimits.Prefix> wanted) {
        Await.until(
                "all brokers know the use",
                () -> cluster.askAll(new DescribePrefixLimits()).stream()
                        .allMatch(each -> each.prefixes().stream().anyMatch(wanted)));
    }

    private static void awaitProblem(WholeBrokers cluster, String limit) {
        Await.until(
                "the link names " + limit,
                () -> cluster.ask(new DescribeLinks(Optional.of("old")))
                        .toString()
                        .contains(limit));
    }
}
