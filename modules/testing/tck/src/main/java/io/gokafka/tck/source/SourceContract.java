package io.gokafka.tck.source;

import static io.gokafka.api.source.SourceLogs.NO_EPOCH;
import static io.gokafka.api.source.SourceTopics.NO_ID;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.request.CommittedOffset;
import io.gokafka.api.source.Fetched;
import io.gokafka.api.source.Outcome;
import io.gokafka.api.source.Source;
import io.gokafka.api.source.SourceException;
import io.gokafka.api.source.SourceGroups;
import io.gokafka.api.source.SourceLogs;
import io.gokafka.api.source.SourceReader;
import io.gokafka.api.source.SourceReader.Position;
import io.gokafka.api.source.SourceTopics;
import io.gokafka.tck.consensus.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What every source must do. A plugin passes by subclassing this contract. The tests may share one cluster. */
@SuppressWarnings("NullAway.Init")
public abstract class SourceContract {
    private static final Duration SHORT = Duration.ofMillis(20);
    private static final int MAX_BYTES = 1 << 20;

    private final String topic = "contract-" + UUID.randomUUID();
    private final TopicPartition first = new TopicPartition(topic, 0);
    private final TopicPartition second = new TopicPartition(topic, 1);
    private Source source;
    private SourceReader reader;

    /** For subclasses. */
    protected SourceContract() {}

    /** The cluster; the same for all calls within a test. */
    protected abstract SourceCluster cluster();

    @BeforeEach
    final void open() {
        cluster().createTopic(topic, 2, Map.of("retention.ms", "987654321"));
        source = cluster().connect();
        reader = source.logs().openReader(source.topics().clusterId());
    }

    @AfterEach
    final void close() {
        source.close();
    }

    @Test
    final void topicsComeWithIdsSettingsAndSizes() {
        append(first, "a");
        SourceTopics.Topic listed = source.topics().list().stream()
                .filter(each -> each.name().equals(topic))
                .findFirst()
                .orElseThrow();
        assertEquals(2, listed.partitions());
        assertFalse(listed.internal());
        assertEquals(bounds(first).topicId(), listed.id());
        SourceTopics.Settings settings = answer(topic, () -> source.topics().settings(List.of(topic)));
        assertEquals("987654321", settings.effective().get("retention.ms"));
        assertTrue(settings.overridden().contains("retention.ms"));
        assertFalse(settings.overridden().contains("cleanup.policy"));
        assertTrue(source.topics().sizes(List.of(first)).getOrDefault(first, 0L) > RecordBatch.HEADER_SIZE);
    }

    @Test
    final void batchesOfSeveralPartitionsComeInOrderEvenWhenEachExceedsTheLimit() {
        append(first, "a", "b", "c");
        append(second, "x", "y");
        Map<TopicPartition, Position> positions = new HashMap<>(Map.of(first, at(1), second, at(0)));
        Map<TopicPartition, List<String>> read = new HashMap<>();
        Await.until("both partitions are read", () -> {
            reader.fetch(positions, 1, SHORT).forEach((partition, fetched) -> {
                for (RecordBatch batch :
                        fetched instanceof Fetched.Batches some ? some.batches() : List.<RecordBatch>of()) {
                    batch.verify();
                    read.computeIfAbsent(partition, _ -> new ArrayList<>()).add(batch.baseOffset() + value(batch));
                    positions.put(partition, new Position(NO_ID, batch.nextOffset(), batch.leaderEpoch()));
                }
            });
            return read.values().stream().mapToInt(List::size).sum() >= 4;
        });
        assertEquals(Map.of(first, List.of("1b", "2c"), second, List.of("0x", "1y")), read);
    }

    @Test
    final void aTopicOfTheSameNameInAnotherClusterIsNeitherReadNorTakenForRecreated() {
        append(first, "a");
        reader = source.logs().openReader("another");
        assertInstanceOf(Fetched.Failed.class, fetch(first, at(0)));
        assertInstanceOf(Fetched.Failed.class, fetch(first, new Position(new UUID(7, 7), 0, NO_EPOCH)));
    }

    @Test
    final void anIdlePartitionTellsItsBounds() {
        append(first, "a", "b", "c");
        cluster().deleteBefore(first, 2);
        assertEquals(new Fetched.Batches(List.of(), 2, 3, 3), fetch(first, at(3)));
        assertEquals(new Fetched.BeforeStart(2), fetch(first, at(1)));
        assertEquals(2, bounds(first).start());
    }

    @Test
    final void openTransactionsAndMarkersAreRead() {
        append(first, "a");
        Runnable abort = cluster().beginTransaction(first, "open");
        assertEquals(
                List.of(1L, 2L),
                List.of(bounds(first).stableEnd(), bounds(first).end()));
        Fetched.Batches open = assertInstanceOf(Fetched.Batches.class, fetch(first, at(1)));
        assertEquals("open", value(open.batches().getFirst()));
        assertEquals(1, open.stableEnd());

        abort.run();
        Await.until("the transaction has ended", () -> bounds(first).stableEnd() == 3);
        assertTrue(assertInstanceOf(Fetched.Batches.class, fetch(first, at(2)))
                .batches()
                .getFirst()
                .isControl());
    }

    @Test
    final void aCopyThatIsLongerThanTheSourceHasDiverged() {
        append(first, "a", "b");
        int epoch = assertInstanceOf(Fetched.Batches.class, fetch(first, at(1)))
                .batches()
                .getFirst()
                .leaderEpoch();
        assertEquals(
                new SourceLogs.EpochEnd(epoch, 2),
                answer(first, () -> source.logs().endsOfEpochs(Map.of(first, epoch))));
        assertEquals(new Fetched.Diverged(2), fetch(first, new Position(NO_ID, 5, epoch)));
        assertEquals(new Fetched.Diverged(2), fetch(first, at(5)));
    }

    @Test
    final void aTopicThatWasCreatedAgainGivesNoBatches() {
        append(first, "a");
        Position position = new Position(bounds(first).topicId(), 1, NO_EPOCH);
        assertInstanceOf(Fetched.Batches.class, fetch(first, position));

        cluster().deleteTopic(topic);
        cluster().createTopic(topic, 2, Map.of());
        append(first, "other", "records");
        UUID id = bounds(first).topicId();
        assertNotEquals(position.topicId(), id);
        assertEquals(
                new Fetched.Recreated(id),
                Await.value(
                        "news",
                        () -> attempt(first, position).filter(fetched -> !(fetched instanceof Fetched.Failed))));
    }

    @Test
    final void anUnknownTopicFailsAloneAndIsNotCreated() {
        TopicPartition unknown = new TopicPartition(topic + "-unknown", 0);
        append(first, "a");
        var bounds = source.logs().bounds(List.of(first, unknown));
        assertEquals(1, requireNonNull(bounds.get(first)).value().end());
        assertMissing(assertThrows(SourceException.class, requireNonNull(bounds.get(unknown))::value));
        assertMissing(
                assertInstanceOf(Fetched.Failed.class, fetch(unknown, at(0))).failure());
        assertMissing(assertThrows(
                SourceException.class,
                requireNonNull(
                        source.topics().settings(List.of(unknown.topic())).get(unknown.topic()))::value));
        cluster().createTopic(unknown.topic(), 1, Map.of()); // fails when the topic exists
    }

    @Test
    final void groupsComeWithTheirOffsets() {
        String group = "group-" + topic;
        append(first, "a", "b");
        cluster().commit(group, first, 2, "note");
        SourceGroups groups = source.groups();
        var expected = Map.of(first, new CommittedOffset(2, "note", 0));
        assertEquals(expected, answer(group, () -> groups.offsets(List.of(group))));
        assertEquals(expected, answer(group, () -> groups.stableOffsets(List.of(group), List.of(topic))));
        assertEquals(Map.of(), answer("nobody", () -> groups.offsets(List.of("nobody"))));
        assertTrue(groups.list().contains(new SourceGroups.Group(group, false)));
    }

    @Test
    final void shareGroupsComeWithTheirStartOffsetsAndSettings() {
        String group = "queue-" + topic;
        append(first, "a", "b");
        Map<String, String> settings = Map.of("share.isolation.level", "read_committed");
        SourceGroups groups = source.groups();
        if (!cluster().createQueue(group, first, 1, settings)) {
            assertEquals(List.of(), groups.shareGroups());
            assertEquals(Map.of(), answer(group, () -> groups.settings(List.of(group))));
            return;
        }
        assertEquals(Map.of(first, 1L), answer(group, () -> groups.startOffsets(List.of(group))));
        assertEquals(Map.of(), answer("nobody", () -> groups.startOffsets(List.of("nobody"))));
        assertTrue(groups.shareGroups().contains(new SourceGroups.Group(group, false)));
        assertFalse(groups.list().contains(new SourceGroups.Group(group, false)));
        Await.until(
                "the settings are told", () -> settings.equals(answer(group, () -> groups.settings(List.of(group)))));
        assertTrue(groups.configured().contains(group));
    }

    @Test
    final void aKindOfStateThatTheSourceLacksIsNoFailure() {
        assertTrue(source.export("unknown", "").isEmpty());
    }

    @Test
    final void aPartitionGetsItsTurnBesideABusyTopicWithAnIdlePartition() {
        TopicPartition small = new TopicPartition(topic + "-small", 0);
        cluster().createTopic(small.topic(), 1, Map.of());
        append(second, IntStream.range(0, 12).mapToObj(Integer::toString).toArray(String[]::new));
        append(small, "a", "b", "c");
        Map<TopicPartition, Position> positions = new LinkedHashMap<>();
        List.of(first, second, small).forEach(partition -> positions.put(partition, at(0)));
        Await.until("the small topic is read", () -> {
            reader.fetch(positions, 1, SHORT).forEach((partition, fetched) -> {
                if (fetched instanceof Fetched.Batches read && !read.batches().isEmpty()) {
                    positions.put(partition, at(read.batches().getLast().nextOffset()));
                }
            });
            return requireNonNull(positions.get(small)).offset() == 3;
        });
        assertTrue(requireNonNull(positions.get(second)).offset() < 12, "the busy topic was read to its end first");
    }

    @Test
    final void aClosedSourceGivesNoAnswer() {
        source.close();
        assertThrows(SourceException.NoAnswer.class, () -> source.topics().list());
        Fetched fetched = Await.value(
                "a failure",
                () -> Optional.ofNullable(
                        reader.fetch(Map.of(first, at(0)), MAX_BYTES, SHORT).get(first)));
        assertInstanceOf(
                SourceException.NoAnswer.class,
                assertInstanceOf(Fetched.Failed.class, fetched).failure());
    }

    private void append(TopicPartition partition, String... values) {
        for (String value : values) {
            cluster().append(partition, value);
        }
    }

    private static Position at(long offset) {
        return new Position(NO_ID, offset, NO_EPOCH);
    }

    private Fetched fetch(TopicPartition partition, Position position) {
        return Await.value("an answer about " + partition, () -> attempt(partition, position));
    }

    private Optional<Fetched> attempt(TopicPartition partition, Position position) {
        return Optional.ofNullable(reader.fetch(Map.of(partition, position), MAX_BYTES, SHORT)
                        .get(partition))
                .filter(fetched -> !(fetched instanceof Fetched.Failed(SourceException.NoAnswer _)));
    }

    private SourceLogs.Bounds bounds(TopicPartition partition) {
        return answer(partition, () -> source.logs().bounds(List.of(partition)));
    }

    private static <K, T> T answer(K key, Supplier<Map<K, Outcome<T>>> question) {
        return Await.value("an answer about " + key, () -> {
            try {
                return Optional.of(requireNonNull(question.get().get(key)).value());
            } catch (SourceException.NoAnswer _) {
                return Optional.empty();
            }
        });
    }

    private static String value(RecordBatch batch) {
        return new String(requireNonNull(batch.records().getFirst().value()), UTF_8);
    }

    private static void assertMissing(SourceException failure) {
        assertEquals(
                SourceException.Reason.MISSING,
                assertInstanceOf(SourceException.Refused.class, failure).reason());
    }
}
