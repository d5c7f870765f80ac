package io.gokafka.broker.feature.backups;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.record.RecordBatchBuilder;
import io.gokafka.api.record.RecordBatches;
import io.gokafka.api.request.Acks;
import io.gokafka.api.request.AlterBrokerConfig;
import io.gokafka.api.request.AlterPrefixLimits;
import io.gokafka.api.request.AlterQuotas;
import io.gokafka.api.request.AlterTopicConfig;
import io.gokafka.api.request.Backup;
import io.gokafka.api.request.BackupStatus;
import io.gokafka.api.request.CancelRestore;
import io.gokafka.api.request.CommitOffsets;
import io.gokafka.api.request.CommittedOffset;
import io.gokafka.api.request.CreateBackup;
import io.gokafka.api.request.CreateTopic;
import io.gokafka.api.request.DeleteRecords;
import io.gokafka.api.request.DeleteSubject;
import io.gokafka.api.request.DeleteTopic;
import io.gokafka.api.request.DescribeBackups;
import io.gokafka.api.request.DescribePrefixLimits;
import io.gokafka.api.request.DescribeSchema;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.ExportState;
import io.gokafka.api.request.Failure;
import io.gokafka.api.request.Fetch;
import io.gokafka.api.request.FetchOffsets;
import io.gokafka.api.request.FindCoordinator;
import io.gokafka.api.request.ListOffsets;
import io.gokafka.api.request.PrefixLimit;
import io.gokafka.api.request.Produce;
import io.gokafka.api.request.RegisterSchema;
import io.gokafka.api.request.RestoreBackup;
import io.gokafka.api.request.ResumeRetention;
import io.gokafka.api.request.SchemaDefinition;
import io.gokafka.api.request.VerifyBackup;
import io.gokafka.api.security.QuotaEntity;
import io.gokafka.api.security.QuotaType;
import io.gokafka.broker.feature.contract.SharedStore;
import io.gokafka.broker.lifecycle.WholeBrokers;
import io.gokafka.tck.consensus.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backups of in-process brokers to a directory. */
@Tag("ci")
final class BackupRequestsTest {
    private static final String TOPIC = "orders";
    private static final TopicPartition FIRST = new TopicPartition(TOPIC, 0);
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private final List<WholeBrokers> clusters = new ArrayList<>();

    @TempDir
    private Path folder;

    @AfterEach
    void stop() {
        clusters.forEach(WholeBrokers::close);
    }

    private String store() throws IOException {
        return Files.createDirectories(folder.resolve("store")).toUri().toString();
    }

    private WholeBrokers start(String name, String... settings) throws IOException {
        Map<String, String> all = new HashMap<>(Map.of("object-store", store(), "retention-check-interval", "100ms"));
        Stream.of(settings).map(each -> each.split("=", 2)).forEach(pair -> all.put(pair[0], pair[1]));
        clusters.add(new WholeBrokers(folder.resolve(name)).startCluster(1, all));
        return clusters.getLast();
    }

    private void stopLast() {
        clusters.removeLast().close();
    }

    private static void put(WholeBrokers cluster, String key, @Nullable String value) {
        RecordBatch batch = RecordBatchBuilder.single(
                System.currentTimeMillis(),
                key.getBytes(StandardCharsets.UTF_8),
                value == null ? null : value.getBytes(StandardCharsets.UTF_8),
                List.of());
        cluster.retry(new Produce(TOPIC, 0, Acks.ALL, batch, TIMEOUT));
    }

    private static long offset(WholeBrokers cluster, String topic, ListOffsets.Query query) {
        return cluster.retry(new ListOffsets(topic, 0, query)).offset();
    }

    /** Each record as offset, key and value. */
    private static List<String> read(WholeBrokers cluster, String topic) {
        List<String> records = new ArrayList<>();
        long end = offset(cluster, topic, new ListOffsets.Query.Latest());
        for (long offset = offset(cluster, topic, new ListOffsets.Query.Earliest()); offset < end; ) {
            try (Fetch.Result answer = cluster.retry(new Fetch(
                    List.of(new Fetch.Partition(topic, 0, offset, 1 << 20)), 0, 1 << 20, Duration.ZERO, false))) {
                assertEquals(Optional.empty(), answer.partitions().getFirst().failure());
                for (RecordBatch batch : RecordBatches.in(
                        answer.partitions().getFirst().records().toBuffer())) {
                    batch.records()
                            .forEach(each ->
                                    records.add(each.offset() + " " + text(each.key()) + "=" + text(each.value())));
                    offset = batch.nextOffset();
                }
            }
        }
        return records;
    }

    private static String text(byte @Nullable [] bytes) {
        return bytes == null ? "null" : new String(bytes, StandardCharsets.UTF_8);
    }

    private static BackupStatus attempt(WholeBrokers cluster, boolean full) {
        long ticket = cluster.retry(new CreateBackup(full)).ticket();
        return Await.value(
                        "the backup ends",
                        () -> Optional.of(cluster.retry(new DescribeBackups()))
                                .filter(now -> now.answeredTicket() >= ticket))
                .status();
    }

    private static Backup backUp(WholeBrokers cluster) {
        BackupStatus status = attempt(cluster, false);
        assertEquals("", status.problem());
        return status.last().orElseThrow();
    }

    private static RestoreBackup whole(String backup) {
        return new RestoreBackup(UUID.randomUUID(), backup, "", List.of(), "", 0, false, false);
    }

    private static RestoreBackup beside(String backup) {
        return new RestoreBackup(UUID.randomUUID(), backup, "", List.of(TOPIC), "before", 0, false, false);
    }

    private static void restore(WholeBrokers cluster, RestoreBackup request) {
        cluster.ask(request);
        Await.until(
                "the restore ends",
                () -> cluster.retry(new DescribeBackups())
                                .restore()
                                .orElseThrow()
                                .stage()
                        == DescribeBackups.Stage.DONE);
    }

    private List<Path> files(String below) {
        try (Stream<Path> tree = Files.walk(folder.resolve("store").resolve(below))) {
            return tree.filter(Files::isRegularFile).sorted().toList();
        } catch (IOException | UncheckedIOException e) {
            return files(below); // the broker has deleted a file meanwhile
        }
    }

    private static void assertRefused(Failure failure, ErrorCode code, String words) {
        assertEquals(code, failure.code(), failure.message());
        assertTrue(failure.message().contains(words), failure.message());
    }

    @Test
    void aNewClusterGetsRecordsOffsetsSchemasAndQuotasAndOnlyReadsTheStore() throws IOException {
        WholeBrokers old = start("old");
        old.retry(new CreateTopic(TOPIC, 2, 0, Map.of("retention.ms", "3600000"), false));
        IntStream.range(0, 5).forEach(i -> put(old, "k", "v" + i));
        old.retry(new DeleteRecords(TOPIC, 0, 2, TIMEOUT));
        old.retry(new FindCoordinator("readers"));
        old.retry(new CommitOffsets("readers", Optional.empty(), Map.of(FIRST, CommittedOffset.of(3))));
        int id = old.retry(
                        new RegisterSchema("orders-value", new SchemaDefinition(SchemaDefinition.AVRO, "\"string\"")))
                .version()
                .id();
        QuotaEntity bob = new QuotaEntity(Optional.of("bob"), Optional.empty(), Optional.empty());
        old.retry(new AlterQuotas(bob, Map.of(QuotaType.PRODUCER_BYTE_RATE, 5.0), List.of(), false));
        Map<PrefixLimit, Long> lowered = Map.of(PrefixLimit.MAX_PARTITIONS, 1L);
        old.retry(new AlterPrefixLimits("ord", lowered, List.of(), false));
        var _ = backUp(old);
        List<Path> stored = files("");

        WholeBrokers fresh = start("new");
        assertTrue(attempt(fresh, false).problem().contains("another cluster"));
        restore(fresh, whole("latest"));

        assertEquals(List.of("2 k=v2", "3 k=v3", "4 k=v4"), read(fresh, TOPIC));
        assertEquals(
                List.of(3L),
                fresh.retry(new FetchOffsets("readers", Optional.empty())).offsets().values().stream()
                        .map(CommittedOffset::offset)
                        .toList());
        assertEquals("\"string\"", fresh.retry(new DescribeSchema(id)).schema().text());
        assertArrayEquals(
                old.retry(new ExportState("quotas", "")).data(),
                fresh.retry(new ExportState("quotas", "")).data());
        assertEquals(
                lowered,
                fresh.retry(new DescribePrefixLimits()).prefixes().getFirst().limits());
        put(fresh, "k", "next");
        assertEquals("5 k=next", read(fresh, TOPIC).getLast());
        Await.until("the hold is released", () -> stored.equals(files("")));

        old.retry(new AlterPrefixLimits("before", lowered, List.of(), false));
        assertEquals(
                ErrorCode.STATE_LIMIT_REACHED, old.refusal(beside("latest")).code());
    }

    @Test
    void aDeletedTopicStaysInEarlierBackupsAndItsOldRecordsWaitForTheOperator() throws IOException {
        WholeBrokers cluster = start("one", "backup-retention=1d");
        cluster.retry(new CreateTopic(TOPIC, 1, 0, Map.of(), false));
        put(cluster, "k", "old");
        Backup before = backUp(cluster);
        cluster.retry(new DeleteTopic(TOPIC));
        assertEquals(0, backUp(cluster).topics());
        assertRefused(cluster.refusal(beside("latest")), ErrorCode.INVALID_REQUEST, "does not contain topic 'orders'");
        assertRefused(cluster.refusal(beside("77")), ErrorCode.UNKNOWN_BACKUP, "no backup '77'");

        restore(cluster, beside(before.id()));
        cluster.retry(new AlterTopicConfig(
                "before",
                List.of(new AlterTopicConfig.Change("retention.ms", AlterTopicConfig.Operation.SET, Optional.of("1"))),
                false,
                false));
        cluster.retry(new CreateTopic(TOPIC, 1, 0, Map.of("retention.ms", "300"), false));
        put(cluster, "k", "later");
        Await.until("retention has run again", () -> offset(cluster, TOPIC, new ListOffsets.Query.Earliest()) == 1);
        assertEquals(List.of("0 k=old"), read(cluster, "before"));

        assertEquals(
                List.of("before"), cluster.ask(new ResumeRetention(List.of())).topics());
        Await.until(
                "the restored record expires", () -> offset(cluster, "before", new ListOffsets.Query.Earliest()) == 1);
    }

    @Test
    void aTopicComesBackWithItsDeletedSchemasAndWithoutAMistakenDefault() throws IOException {
        WholeBrokers cluster = start("one");
        cluster.retry(new CreateTopic(TOPIC, 1, 0, Map.of(), false));
        int id = cluster.retry(
                        new RegisterSchema("orders-value", new SchemaDefinition(SchemaDefinition.AVRO, "\"string\"")))
                .version()
                .id();
        var _ = backUp(cluster);
        cluster.ask(new DeleteSubject("orders-value", false));
        cluster.ask(new DeleteSubject("orders-value", true));
        cluster.ask(new AlterBrokerConfig(
                Optional.empty(),
                List.of(new AlterTopicConfig.Change(
                        "log.cleanup.policy", AlterTopicConfig.Operation.SET, Optional.of("compact"))),
                false,
                false));

        restore(cluster, beside("latest"));

        assertEquals(
                "\"string\"", cluster.retry(new DescribeSchema(id)).schema().text());
        assertEquals(
                List.of("delete"),
                cluster.metadata().topics().stream()
                        .filter(topic -> topic.name().equals("before"))
                        .map(topic -> topic.configs().get("cleanup.policy"))
                        .toList());
    }

    @Test
    void aKeyWhoseTombstoneWasCompactedAwayBetweenTwoBackupsStaysDeleted() throws IOException {
        WholeBrokers cluster = start("one", "compaction-check-interval=100ms");
        cluster.retry(new CreateTopic(
                TOPIC,
                1,
                0,
                Map.of(
                        "cleanup.policy",
                        "compact",
                        "delete.retention.ms",
                        "0",
                        "segment.ms",
                        "1",
                        "min.cleanable.dirty.ratio",
                        "0"),
                false));
        put(cluster, "gone", "value");
        put(cluster, "kept", "value");
        var _ = backUp(cluster);
        put(cluster, "gone", null);
        Await.until("the tombstone is removed", () -> {
            put(cluster, "filler", "value");
            return read(cluster, TOPIC).stream().noneMatch(record -> record.contains("gone"));
        });

        restore(cluster, beside(backUp(cluster).id()));

        assertEquals(
                List.of("1 kept=value"),
                read(cluster, "before").stream()
                        .filter(record -> !record.contains("filler"))
                        .toList());
    }

    @Test
    void aLogThatWentBackIsNotContinuedFromItsLostFuture() throws IOException, InterruptedException {
        WholeBrokers first = start("one");
        first.retry(new CreateTopic(TOPIC, 1, 0, Map.of(), false));
        put(first, "k", "common");
        stopLast();
        copy(folder.resolve("one"), folder.resolve("earlier"));
        WholeBrokers second = start("one");
        put(second, "k", "lost");
        var _ = backUp(second);
        stopLast();

        WholeBrokers third = start("earlier");
        put(third, "k", "other");
        put(third, "k", "last");
        assertTrue(attempt(third, false).problem().contains("disks were rolled back"));
        assertTrue(third.context().find(SharedStore.class).orElseThrow().takeOver());
        restore(third, beside(backUp(third).id()));

        assertEquals(List.of("0 k=common", "1 k=other", "2 k=last"), read(third, "before"));
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> tree = Files.walk(from)) {
            for (Path path : tree.toList()) {
                Files.copy(path, to.resolve(from.relativize(path)), StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
    }

    @Test
    void aMissingObjectIsNamedAndTheNextBackupUploadsItsRecordsAgain() throws IOException {
        WholeBrokers cluster = start("one");
        cluster.retry(new CreateTopic(TOPIC, 1, 0, Map.of(), false));
        put(cluster, "k", "v");
        Backup first = backUp(cluster);
        assertEquals(0, backUp(cluster).uploadedBytes());
        Path object = files("logs").getFirst();
        Files.delete(object);

        assertTrue(cluster.ask(new VerifyBackup(first.id(), "", 0))
                .problems()
                .getFirst()
                .contains(object.getFileName() + " in "));
        assertRefused(
                cluster.refusal(beside(first.id())),
                ErrorCode.OBJECT_STORE_FAILED,
                object.getFileName().toString());
        assertEquals(Optional.empty(), cluster.ask(new DescribeBackups()).restore());

        assertEquals(first.bytes(), backUp(cluster).uploadedBytes());
        assertEquals(List.of(), cluster.ask(new VerifyBackup("latest", "", 0)).problems());
    }

    @Test
    void aCancelledRestoreLeavesNoTopicAndAFullBackupNeedsNoDamagedObject() throws IOException {
        WholeBrokers cluster = start("one");
        cluster.retry(new CreateTopic(TOPIC, 1, 0, Map.of(), false));
        put(cluster, "k", "v");
        var _ = backUp(cluster);
        Path object = files("logs").getFirst();
        Files.write(object, new byte[(int) Files.size(object)]);
        RestoreBackup request = beside("latest");
        cluster.ask(request);
        Await.until(
                "the restore names the object",
                () -> cluster.retry(new DescribeBackups())
                        .restore()
                        .orElseThrow()
                        .progress()
                        .problem()
                        .contains("is missing or damaged"));

        assertRefused(
                cluster.refusal(new ListOffsets("before", 0, new ListOffsets.Query.Latest())),
                ErrorCode.NO_LEADER,
                "is being restored");
        assertRefused(cluster.refusal(new DeleteTopic("before")), ErrorCode.INVALID_REQUEST, "cancel-restore");
        assertRefused(cluster.refusal(beside("latest")), ErrorCode.INVALID_REQUEST, "is still running");
        assertEquals(1, attempt(cluster, true).last().orElseThrow().topics());
        cluster.ask(new CancelRestore(request.id()));

        restore(cluster, beside("latest"));
        assertEquals(List.of("0 k=v"), read(cluster, "before"));
    }

    @Test
    void scheduledBackupsExpireWithTheObjectsThatOnlyTheyNeed() throws IOException {
        WholeBrokers cluster = start("one", "backup-interval=1s", "backup-retention=1s");
        cluster.retry(new CreateTopic(TOPIC, 1, 0, Map.of(), false));
        put(cluster, "k", "v");
        Await.until(
                "a backup has the record",
                () -> cluster.retry(new DescribeBackups())
                        .status()
                        .last()
                        .filter(last -> last.bytes() > 0)
                        .isPresent());
        assertTrue(cluster.page("/metrics").contains("\ngokafka_backup_age_seconds "));

        cluster.retry(new DeleteTopic(TOPIC));

        Await.until("the objects are deleted", () -> files("logs").isEmpty());
        assertFalse(files("points").isEmpty());
    }

    @Test
    void brokersThatDoNotShareTheFolderAreNamedBeforeAnyUpload() throws IOException {
        Files.createDirectories(folder.resolve("node0"));
        Files.createDirectories(folder.resolve("node1"));
        clusters.add(new WholeBrokers(folder.resolve("two"))
                .startCluster(
                        2,
                        id -> Map.of("object-store", folder.resolve(id).toUri().toString())));

        String problem = attempt(clusters.getLast(), false).problem();

        assertTrue(problem.contains("all brokers must share the store"), problem);
    }

    @Test
    void aRestoreWithTwoReplicasNamesTheRemedy() throws IOException {
        WholeBrokers cluster =
                new WholeBrokers(folder.resolve("three")).startCluster(3, Map.of("object-store", store()));
        clusters.add(cluster);
        cluster.retry(new CreateTopic(TOPIC, 1, 2, Map.of(), false));
        put(cluster, "a", "1");

        restore(cluster, beside(backUp(cluster).id()));

        String note = cluster.retry(new DescribeBackups())
                .restore()
                .orElseThrow()
                .notes()
                .getFirst();
        assertTrue(note.endsWith("Run 'gokafka topics alter before --replication-factor 3'."), note);
    }
}
