package io.gokafka.broker.lifecycle;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.record.RecordBatchBuilder;
import io.gokafka.api.record.RecordBatches;
import io.gokafka.api.request.Acks;
import io.gokafka.api.request.AlterTopicConfig;
import io.gokafka.api.request.Backup;
import io.gokafka.api.request.BackupStatus;
import io.gokafka.api.request.CreateBackup;
import io.gokafka.api.request.CreateTopic;
import io.gokafka.api.request.DeleteRecords;
import io.gokafka.api.request.DeleteTopic;
import io.gokafka.api.request.DescribeBackups;
import io.gokafka.api.request.DescribeTiering;
import io.gokafka.api.request.EndOfTerm;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Failure;
import io.gokafka.api.request.Fetch;
import io.gokafka.api.request.ListOffsets;
import io.gokafka.api.request.ListOffsets.Query;
import io.gokafka.api.request.Produce;
import io.gokafka.api.request.Request;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.RestoreBackup;
import io.gokafka.api.request.ResumeTierDeletion;
import io.gokafka.api.request.VerifyBackup;
import io.gokafka.tck.consensus.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tiered topics of whole brokers in this process, with a folder as the store. A record's value is its offset, and its timestamp is ten times that. */
@Tag("ci")
final class TieringRequestsTest {
    private static final String TOPIC = "events";
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final Map<String, String> TIERED =
            Map.of("remote.storage.enable", "true", "local.retention.bytes", "0", "retention.ms", "-1");

    private final List<LinkedBrokers> clusters = new ArrayList<>();

    @TempDir
    private Path folder;

    @AfterEach
    void stop() {
        clusters.forEach(LinkedBrokers::close);
    }

    private LinkedBrokers start(String name) throws IOException {
        String store = Files.createDirectories(folder.resolve("store")).toUri().toString();
        return start(name, 1, _ -> store);
    }

    private LinkedBrokers start(String name, int brokers, UnaryOperator<String> store) {
        clusters.add(new LinkedBrokers(
                folder.resolve(name),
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

    private LinkedBrokers cluster() {
        return clusters.getLast();
    }

    private void create(Map<String, String> configs) {
        Await.until("the new cluster has raised its feature level", () -> {
            try {
                return cluster().retry(new CreateTopic(TOPIC, 1, 0, configs, false)) != null;
            } catch (RequestException e) {
                assertEquals(ErrorCode.UNSUPPORTED, e.code(), e.getMessage());
                return false;
            }
        });
    }

    private static AlterTopicConfig alter(String... settings) {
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

    private long offset(Query query) {
        return cluster().retry(new ListOffsets(TOPIC, 0, query)).offset();
    }

    /** Writes one batch. */
    private long write(int records) {
        long first = offset(new Query.Latest());
        RecordBatchBuilder batch = new RecordBatchBuilder(1024);
        LongStream.range(first, first + records)
                .forEach(each ->
                        batch.append(10 * each, null, Long.toString(each).getBytes(StandardCharsets.UTF_8), List.of()));
        cluster().retry(new Produce(TOPIC, 0, Acks.ALL, batch.build(), TIMEOUT));
        return first + records;
    }

    /** Writes one object, and waits until its records have left the disk. */
    private void tier(int records) {
        long end = write(records);
        Await.until("the records have left the disk", () -> offset(new Query.EarliestLocal()) == end);
    }

    private Fetch.Result fetch(String topic, long offset) {
        return cluster()
                .retry(new Fetch(
                        List.of(new Fetch.Partition(topic, 0, offset, 1 << 20)), 0, 1 << 20, Duration.ZERO, false));
    }

    private void assertReads(String topic, long from, long end) {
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

    private Optional<Failure> failureAt(long offset) {
        try (Fetch.Result answer = fetch(TOPIC, offset)) {
            return answer.partitions().getFirst().failure();
        }
    }

    /** The objects, in the order of their offsets. */
    private List<Path> objects() {
        try (Stream<Path> tree = Files.walk(folder.resolve("store"))) {
            return tree.filter(path -> path.toString().matches(".*/tiers/.*/\\d{20}-[-0-9a-f]+"))
                    .sorted()
                    .toList();
        } catch (IOException | UncheckedIOException e) {
            return objects(); // the broker has deleted a file meanwhile
        }
    }

    private String attention() {
        return String.join(" ", cluster().retry(new DescribeTiering("", false)).attention());
    }

    private void assertRefused(Request<?> request, String words) {
        Failure failure = cluster().refusal(request);
        assertEquals(ErrorCode.INVALID_CONFIG, failure.code(), failure.message());
        assertTrue(failure.message().contains(words), failure.message());
    }

    @Test
    void earlierRecordsAreTieredAndFoundByOffsetAndTimeAlsoAfterARestart() throws IOException {
        start("one");
        create(Map.of("retention.ms", "-1"));
        var _ = write(10);
        assertEquals(
                List.of(-1L, -1L),
                List.of(offset(new Query.LatestTiered()), offset(new Query.EarliestPendingUpload())));
        cluster().ask(alter("remote.storage.enable=true", "local.retention.bytes=0"));
        tier(10);
        tier(10);
        cluster().ask(alter("remote.log.copy.disable=true", "local.retention.bytes=-2"));
        clusters.removeLast().close();
        start("one");
        var _ = write(5);

        assertReads(TOPIC, 0, 35);
        assertEquals(
                List.of(0L, 30L, 29L, 30L, 13L, 32L, 34L),
                Stream.<Query>of(
                                new Query.Earliest(),
                                new Query.EarliestLocal(),
                                new Query.LatestTiered(),
                                new Query.EarliestPendingUpload(),
                                new Query.AtTime(121),
                                new Query.AtTime(320),
                                new Query.MaxTimestamp())
                        .map(this::offset)
                        .toList());
        long firstTerm =
                cluster().retry(new ListOffsets(TOPIC, 0, new Query.Earliest())).term();
        assertEquals(
                new EndOfTerm.Result(firstTerm, 30),
                cluster().retry(new EndOfTerm(TOPIC, 0, Fetch.ANY_TERM, firstTerm)));
        DescribeTiering.Partition figures =
                cluster().retry(new DescribeTiering(TOPIC, true)).partitions().getFirst();
        assertTrue(figures.remoteBytes() > 0 && figures.pendingBytes() > 0, figures.toString());
        assertTrue(cluster()
                .page("/metrics")
                .contains("gokafka_tiering_remote_bytes{topic=\"events\"} " + figures.remoteBytes()));
    }

    @Test
    void retentionADeletionOfRecordsAndADeletedTopicFreeTheirObjects() throws IOException {
        start("one");
        create(TIERED);
        IntStream.range(0, 4).forEach(_ -> tier(10));
        assertEquals(39, offset(new Query.MaxTimestamp()));

        cluster().retry(new DeleteRecords(TOPIC, 0, 15, TIMEOUT));
        Await.until("the first object is deleted", () -> objects().size() == 3);
        assertEquals(Optional.of(ErrorCode.OFFSET_OUT_OF_RANGE), failureAt(14).map(Failure::code));
        assertEquals(15, offset(new Query.AtTime(0)));
        assertReads(TOPIC, 15, 40);

        long bytes = cluster()
                .retry(new DescribeTiering(TOPIC, true))
                .partitions()
                .getFirst()
                .remoteBytes();
        cluster().ask(alter("retention.bytes=" + bytes / 2));
        Await.until("retention has deleted an object", () -> objects().size() == 2);
        assertEquals(20, offset(new Query.Earliest()));

        cluster().retry(new DeleteTopic(TOPIC));
        Await.until("all objects are deleted", () -> objects().isEmpty());
    }

    @Test
    void switchingOffNeedsConsentAndDeletesOnlyWhatHasLeftTheDisk() throws IOException {
        start("one");
        create(TIERED);
        tier(10);
        cluster().ask(alter("local.retention.bytes=-1", "segment.ms=1"));
        var _ = write(10);
        Await.until("the records are uploaded", () -> offset(new Query.LatestTiered()) == 19);

        assertRefused(alter("remote.storage.enable=false"), "remote.log.delete.on.disable=true");
        assertRefused(alter("cleanup.policy=compact"), "a compacted topic cannot use tiered storage");
        assertRefused(alter("remote.log.copy.disable=true", "local.retention.ms=5"), "set local.retention.ms=-2");
        assertRefused(alter("retention.ms=4", "local.retention.ms=5"), "more than 'retention.ms'");
        cluster().ask(alter("remote.storage.enable=false", "remote.log.delete.on.disable=true"));

        Await.until("all objects are deleted", () -> objects().isEmpty());
        assertEquals(10, offset(new Query.Earliest()));
        assertReads(TOPIC, 10, 20);
    }

    @Test
    void aBrokerWithoutAStoreRefusesTheSetting() {
        start("one", 1, _ -> "");
        create(Map.of("local.retention.ms", "9", "retention.ms", "1"));

        assertRefused(alter("remote.storage.enable=true", "retention.ms=-1"), "set object-store");
    }

    @Test
    void aMissingOrDamagedObjectIsNamedAndResetsNoReader() throws IOException {
        start("one");
        create(TIERED);
        IntStream.range(0, 3).forEach(_ -> tier(10));
        List<Path> objects = objects();
        byte[] first = Files.readAllBytes(objects.get(0));
        Files.delete(objects.get(0));
        flipBit(objects.get(1), 70);

        Failure missing = failureAt(0).orElseThrow();
        assertEquals(ErrorCode.STORAGE_ERROR, missing.code());
        assertTrue(missing.message().contains(objects.get(0).getFileName() + " is missing"), missing.message());
        assertTrue(failureAt(10).orElseThrow().message().contains(objects.get(1).getFileName() + " is damaged"));
        assertTrue(attention().contains("is damaged"), attention());
        assertReads(TOPIC, 20, write(5));

        Files.write(objects.get(0), first);
        Await.until("the copy is read", () -> failureAt(0).isEmpty());
    }

    @Test
    void aMissingOrDamagedObjectIsUploadedAgainBeforeItsRecordsLeaveTheDisk() throws IOException {
        start("one");
        create(Map.of("remote.storage.enable", "true", "retention.ms", "-1", "segment.ms", "1"));
        var _ = write(10);
        Await.until("the records are uploaded", () -> offset(new Query.LatestTiered()) == 9);
        var _ = write(10);
        Await.until("the next records are uploaded", () -> offset(new Query.LatestTiered()) == 19);
        List<Path> objects = objects();
        Files.delete(objects.get(0));
        flipBit(objects.get(1), 70);
        cluster().ask(alter("local.retention.bytes=0"));
        Await.until("the records have left the disk", () -> offset(new Query.EarliestLocal()) == 20);
        assertReads(TOPIC, 0, 20);
    }

    @Test
    void onlyDamageInItsLocalRecordsKeepsAPartlyFreedObjectOnTheDisk() throws IOException {
        start("one");
        create(Map.of("retention.ms", "-1", "segment.bytes", "1048576"));
        for (int i = 0; i < 5; i++) { // a segment and a chunk for each batch
            RecordBatch batch = RecordBatchBuilder.single(0, null, new byte[700_000], List.of());
            cluster().retry(new Produce(TOPIC, 0, Acks.ALL, batch, TIMEOUT));
        }
        cluster().ask(alter("remote.storage.enable=true", "local.retention.bytes=1000000"));
        Await.until(
                "the first records have left the disk",
                () -> cluster().retry(new DescribeTiering(TOPIC, true)).partitions().stream()
                        .anyMatch(each -> each.localBytes() < 2_000_000));
        long localStart = offset(new Query.EarliestLocal());
        Path object = objects().getFirst();
        int inLastBatch = 3_400_000;

        flipBit(object, inLastBatch);
        cluster().ask(alter("local.retention.bytes=0"));
        Await.until("the object is named", () -> attention().contains(object.getFileName() + " is damaged"));
        assertEquals(localStart, offset(new Query.EarliestLocal()));

        flipBit(object, 70);
        flipBit(object, inLastBatch);
        Await.until("the other records have left the disk", () -> offset(new Query.EarliestLocal()) == 5);
        assertEquals(Optional.empty(), failureAt(4));
        assertEquals(Optional.of(ErrorCode.STORAGE_ERROR), failureAt(0).map(Failure::code));
    }

    private static void flipBit(Path object, int position) throws IOException {
        byte[] bytes = Files.readAllBytes(object);
        bytes[position] ^= 1;
        Files.write(object, bytes);
    }

    @Test
    void oneFetchReadsAtMostSixteenTieredPartitions() throws IOException {
        start("one");
        create(TIERED);
        cluster().retry(new CreateTopic("wide", 20, 0, TIERED, false));
        List<Fetch.Partition> all = IntStream.range(0, 20)
                .mapToObj(each -> new Fetch.Partition("wide", each, 0, 1 << 20))
                .toList();
        for (Fetch.Partition each : all) {
            RecordBatch batch = RecordBatchBuilder.single(0, null, new byte[1], List.of());
            cluster().retry(new Produce("wide", each.partition(), Acks.ALL, batch, TIMEOUT));
        }
        Await.until(
                "the records have left the disk",
                () -> cluster().retry(new DescribeTiering("wide", true)).partitions().stream()
                                .filter(each -> each.localStartOffset() == 1)
                                .count()
                        == all.size());
        Await.until("sixteen partitions are read", () -> partitionsRead(all) == 16);
        Await.until("the other partitions are read", () -> partitionsRead(all.subList(16, 20)) == 4);
        assertEquals(16, partitionsRead(all));
    }

    private long partitionsRead(List<Fetch.Partition> partitions) {
        try (Fetch.Result answer = cluster().retry(new Fetch(partitions, 0, 1 << 20, Duration.ZERO, false))) {
            answer.partitions().forEach(each -> assertEquals(Optional.empty(), each.failure()));
            return answer.partitions().stream()
                    .filter(each -> each.records().size() > 0)
                    .count();
        }
    }

    @Test
    void brokersThatDoNotShareTheFolderUploadNothing() throws IOException {
        Files.createDirectories(folder.resolve("store/node0"));
        Files.createDirectories(folder.resolve("store/node1"));
        start("two", 2, id -> folder.resolve("store").resolve(id).toUri().toString());
        create(TIERED);
        var _ = write(10);

        Await.until("the folder is named", () -> attention().contains("all brokers must share the store"));
        assertEquals(List.of(), objects());
    }

    private Backup backUp() {
        long ticket = cluster().retry(new CreateBackup(false)).ticket();
        BackupStatus status = Await.value(
                        "the backup ends",
                        () -> Optional.of(cluster().retry(new DescribeBackups()))
                                .filter(now -> now.answeredTicket() >= ticket))
                .status();
        assertEquals("", status.problem());
        return status.last().orElseThrow();
    }

    @Test
    void aBackupListsTheTieredObjectsAndAClusterWithoutAStoreRestoresThem() throws IOException {
        start("one");
        create(TIERED);
        tier(10);
        cluster().ask(alter("local.retention.bytes=-1"));
        var _ = write(10);
        assertEquals(0, backUp().uploadedBytes());
        cluster().ask(alter("remote.log.copy.disable=true", "local.retention.bytes=-2"));
        var _ = write(10);
        cluster().retry(new DeleteRecords(TOPIC, 0, 3, TIMEOUT));
        assertTrue(backUp().uploadedBytes() > 0);
        cluster().ask(alter("remote.log.copy.disable=false"));
        assertEquals(0, backUp().uploadedBytes());
        assertEquals(List.of(), cluster().ask(new VerifyBackup("2", "", 0)).problems());

        start("new", 1, _ -> "");
        cluster()
                .ask(new RestoreBackup(
                        UUID.randomUUID(),
                        "2",
                        folder.resolve("store").toUri().toString(),
                        List.of(),
                        "",
                        0,
                        false,
                        false));
        Await.until(
                "the restore ends",
                () -> cluster()
                                .retry(new DescribeBackups())
                                .restore()
                                .orElseThrow()
                                .stage()
                        == DescribeBackups.Stage.DONE);

        assertEquals(3, offset(new Query.Earliest()));
        assertReads(TOPIC, 3, 30);
    }

    @Test
    void afterRestoredDataDirectoriesNothingIsDeletedUntilAnOperatorAgrees() throws IOException {
        start("one");
        create(TIERED);
        tier(10);
        clusters.removeLast().close();
        try (Stream<Path> tree = Files.walk(folder.resolve("one"))) {
            for (Path path : tree.toList()) {
                Files.copy(
                        path,
                        folder.resolve("earlier").resolve(folder.resolve("one").relativize(path)),
                        StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
        start("one");
        tier(7);
        cluster().retry(new CreateTopic("later", 1, 0, TIERED, false));
        cluster()
                .retry(new Produce(
                        "later", 0, Acks.ALL, RecordBatchBuilder.single(0, null, new byte[1], List.of()), TIMEOUT));
        Await.until("the later topic has an object", () -> objects().size() == 3);
        clusters.removeLast().close();

        start("earlier");
        Await.until("both partitions wait", () -> attention().contains("no tiered object is deleted in 2 partitions"));
        tier(20);
        cluster().retry(new DeleteRecords(TOPIC, 0, 20, TIMEOUT));
        assertEquals(4, objects().size());

        assertEquals(2, cluster().ask(new ResumeTierDeletion()).partitions());
        Await.until("only the listed object is left", () -> objects().size() == 1);
        assertReads(TOPIC, 20, 30);
        assertEquals("", attention());
    }
}
