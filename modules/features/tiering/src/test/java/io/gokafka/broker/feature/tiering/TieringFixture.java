package io.gokafka.broker.feature.tiering;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.record.RecordBatchBuilder;
import io.gokafka.api.record.RecordBatches;
import io.gokafka.api.request.Acks;
import io.gokafka.api.request.AlterTopicConfig;
import io.gokafka.api.request.CreateTopic;
import io.gokafka.api.request.DescribeTiering;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Failure;
import io.gokafka.api.request.Fetch;
import io.gokafka.api.request.ListOffsets;
import io.gokafka.api.request.ListOffsets.Query;
import io.gokafka.api.request.Produce;
import io.gokafka.api.request.Request;
import io.gokafka.broker.lifecycle.WholeBrokers;
import io.gokafka.tck.consensus.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;

/** In-process brokers with a tiered topic and a directory store. A record's value is its offset, and its timestamp is ten times that. */
abstract class TieringFixture {
    static final String TOPIC = "events";
    static final Duration TIMEOUT = Duration.ofSeconds(20);
    static final Map<String, String> TIERED =
            Map.of("remote.storage.enable", "true", "local.retention.bytes", "0", "retention.ms", "-1");

    final List<WholeBrokers> clusters = new ArrayList<>();

    @TempDir
    Path folder;

    @AfterEach
    void stop() {
        clusters.forEach(WholeBrokers::close);
    }

    WholeBrokers start(String name) throws IOException {
        String store = Files.createDirectories(folder.resolve("store")).toUri().toString();
        return start(name, 1, _ -> store);
    }

    WholeBrokers start(String name, int brokers, UnaryOperator<String> store) {
        clusters.add(new WholeBrokers(folder.resolve(name))
                .startCluster(
                        brokers,
                        id -> Map.of(
                                "object-store",
                                store.apply(id),
                                "retention-check-interval",
                                "100ms",
                                "tiering-cleanup-interval",
                                "1s")));
        return cluster();
    }

    WholeBrokers cluster() {
        return clusters.getLast();
    }

    void create(Map<String, String> configs) {
        cluster().retry(new CreateTopic(TOPIC, 1, 0, configs, false));
    }

    static AlterTopicConfig alter(String... settings) {
        return new AlterTopicConfig(
                TOPIC,
                Stream.of(settings)
                        .map(each -> each.split("=", 2))
                        .map(pair -> new AlterTopicConfig.Change(
                                pair[0], AlterTopicConfig.Operation.SET, Optional.of(pair[1])))
                        .toList(),
                false,
                false);
    }

    long offset(Query query) {
        return cluster().retry(new ListOffsets(TOPIC, 0, query)).offset();
    }

    /** Writes one batch. */
    long write(int records) {
        long first = offset(new Query.Latest());
        RecordBatchBuilder batch = new RecordBatchBuilder(1024);
        LongStream.range(first, first + records)
                .forEach(each ->
                        batch.append(10 * each, null, Long.toString(each).getBytes(StandardCharsets.UTF_8), List.of()));
        cluster().retry(new Produce(TOPIC, 0, Acks.ALL, batch.build(), TIMEOUT));
        return first + records;
    }

    /** Writes one object, and waits until its records have left the disk. */
    void tier(int records) {
        long end = write(records);
        Await.until("the records have left the disk", () -> offset(new Query.EarliestLocal()) == end);
    }

    private Fetch.Result fetch(String topic, long offset) {
        return cluster()
                .retry(new Fetch(
                        List.of(new Fetch.Partition(topic, 0, offset, 1 << 20)), 0, 1 << 20, Duration.ZERO, false));
    }

    void assertReads(String topic, long from, long end) {
        List<String> values = new ArrayList<>();
        for (long offset = from; offset < end; ) {
            try (Fetch.Result answer = fetch(topic, offset)) {
                assertEquals(Optional.empty(), answer.partitions().getFirst().failure());
                assertTrue(
                        answer.partitions().getFirst().records().size() > 0,
                        "a reader takes an empty answer for the end");
                for (RecordBatch batch : RecordBatches.in(
                        answer.partitions().getFirst().records().toBuffer())) {
                    batch.records().stream()
                            .filter(each -> each.offset() >= from)
                            .forEach(each -> values.add(each.valueText()));
                    offset = batch.nextOffset();
                }
            }
        }
        assertEquals(LongStream.range(from, end).mapToObj(Long::toString).toList(), values);
    }

    Optional<Failure> failureAt(long offset) {
        try (Fetch.Result answer = fetch(TOPIC, offset)) {
            return answer.partitions().getFirst().failure();
        }
    }

    /** The objects, in the order of their offsets. */
    List<Path> objects() {
        try (Stream<Path> tree = Files.walk(folder.resolve("store"))) {
            return tree.filter(path -> path.toString().matches(".*/tiers/.*/\\d{20}-[-0-9a-f]+"))
                    .sorted()
                    .toList();
        } catch (IOException | UncheckedIOException e) {
            return objects(); // the broker has deleted a file meanwhile
        }
    }

    String attention() {
        return String.join(" ", cluster().retry(new DescribeTiering("", false)).attention());
    }

    void assertRefused(Request<?> request, String words) {
        Failure failure = cluster().refusal(request);
        assertEquals(ErrorCode.INVALID_CONFIG, failure.code(), failure.message());
        assertTrue(failure.message().contains(words), failure.message());
    }
}
