package io.gokafka.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.BrokerId;
import io.gokafka.api.request.DescribeTiering;
import io.gokafka.api.request.Fetch;
import io.gokafka.api.request.Isolation;
import io.gokafka.api.request.ListOffsets;
import io.gokafka.api.request.Metadata;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A command prints everything that was asked for, or says that it could not. */
@Timeout(60)
class CompleteOutputTest {
    private static final long NOON = 1_748_779_200_000L;

    private final FakeCluster cluster = new FakeCluster().withTopic("t", 2);

    private void produce(int partition, int count, String value, long timestamp) {
        String lines = IntStream.range(0, count)
                .mapToObj(i -> "{\"value\":\"" + value + "\",\"timestamp\":" + (timestamp + i) + "}\n")
                .collect(Collectors.joining());
        assertEquals(
                0,
                new Shell(cluster)
                        .input(lines)
                        .run("produce", "t", "" + partition, "--input", "json")
                        .code());
    }

    private Shell.Result run(String line) {
        return new Shell(cluster).run(line.split(" "));
    }

    @Test
    void aTimeRangeIncludesARecordThatArrivedLate() {
        produce(0, 1, "first", NOON - 2);
        produce(0, 3_000, "later", NOON);
        produce(0, 1, "late", NOON - 1);

        assertEquals(
                "first\nlate\n", run("consume t --until 2025-06-01T12:00:00Z").out());
        assertEquals(
                "first\n",
                run("consume t --until 2025-06-01T12:00:00Z --assume-ordered").out());
        assertEquals(2, run("consume t --assume-ordered").code());
    }

    @Test
    void theNewestRecordsAreFoundBehindABackfill() {
        produce(0, 1, "newest", NOON + 5_000);
        produce(0, 900, "backfill", NOON - 5_000);
        produce(1, 1_000, "usual", NOON);

        assertTrue(run("consume t --last 1000").out().contains("newest"));
    }

    @Test
    void abortedRecordsAreReadOnlyOnRequest() {
        produce(0, 1, "a", NOON);

        run("consume t --output json");
        assertEquals(
                Isolation.READ_COMMITTED, cluster.asked(Fetch.class).getLast().isolation());
        run("consume t --isolation read_uncommitted");
        assertEquals(
                Isolation.READ_UNCOMMITTED, cluster.asked(Fetch.class).getLast().isolation());
    }

    private void threeRecordsAreStableUpTo(LongSupplier stable) {
        produce(0, 3, "a", NOON);
        cluster.answering(ListOffsets.class, request -> {
            long end = request.isolation() == Isolation.READ_COMMITTED ? stable.getAsLong() : 3;
            return new ListOffsets.Result(request.query() instanceof ListOffsets.Query.Latest ? end : 0, -1);
        });
    }

    @Test
    void anOpenTransactionIsReportedAndFailsACopy() {
        threeRecordsAreStableUpTo(() -> 1);

        Shell.Result result = run("consume t 0 --output json");

        assertEquals(1, result.code());
        assertEquals(1, result.out().lines().count());
        assertTrue(result.err().contains("an open transaction blocks t-0 at offset 1 of 3"), result.err());
    }

    @Test
    void aTransactionThatEndsSoonIsWaitedFor() {
        AtomicInteger looks = new AtomicInteger();
        threeRecordsAreStableUpTo(() -> looks.incrementAndGet() < 3 ? 1 : 7);

        Shell.Result result = run("consume t 0");

        assertEquals("a\na\na\n", result.out());
        assertEquals("", result.err());
    }

    @Test
    void aPartitionWithoutALeaderFailsJsonOutput() {
        List<BrokerId> replicas = List.of(new BrokerId("node1"));
        cluster.withTopic(new Metadata.Topic(
                        "cold",
                        new UUID(1, 1),
                        1,
                        Map.of("remote.storage.enable", "true"),
                        List.of(new Metadata.Partition(0, Optional.empty(), 1, replicas, List.of())),
                        0))
                .answering(DescribeTiering.class, _ -> new DescribeTiering.Result(List.of(), List.of()));

        for (String command : List.of("topics describe cold", "tiering status")) {
            Shell.Result json = run(command + " --output json");
            assertEquals(1, json.code(), command);
            assertTrue(json.err().contains("no response for 1 partition: cold-0"), json.err());
            assertEquals(0, run(command).code(), command);
        }
        assertEquals(0, run("topics describe t --output json").code());
    }
}
