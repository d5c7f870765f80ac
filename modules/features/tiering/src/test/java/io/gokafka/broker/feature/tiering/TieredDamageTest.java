package io.gokafka.broker.feature.tiering;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.record.RecordBatchBuilder;
import io.gokafka.api.request.Acks;
import io.gokafka.api.request.DeleteRecords;
import io.gokafka.api.request.DescribeTiering;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Failure;
import io.gokafka.api.request.ListOffsets.Query;
import io.gokafka.api.request.Produce;
import io.gokafka.tck.consensus.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tiered objects that are missing or damaged. */
@Tag("long")
final class TieredDamageTest extends TieringFixture {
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

    /** Each batch has a segment and a chunk of its own. */
    private void writeLargeBatches(int count) {
        create(Map.of("retention.ms", "-1", "segment.bytes", "1048576"));
        for (int i = 0; i < count; i++) {
            RecordBatch batch = RecordBatchBuilder.single(0, null, new byte[700_000], List.of());
            cluster().retry(new Produce(TOPIC, 0, Acks.ALL, batch, TIMEOUT));
        }
    }

    @Test
    void noObjectLeavesTheDiskInPartAndSoALostObjectBlocksNothing() throws IOException {
        start("one");
        writeLargeBatches(14);
        cluster().ask(alter("remote.storage.enable=true"));
        Await.until("the closed segments are uploaded", () -> offset(new Query.LatestTiered()) >= 12);
        cluster().ask(alter("local.retention.bytes=1000000")); // keeps the offsets 12 and 13
        Await.until("records have left the disk", () -> offset(new Query.EarliestLocal()) > 0);
        assertEquals(11, offset(new Query.EarliestLocal()), "the end of the first object");

        Files.delete(objects().get(1));
        cluster().ask(alter("local.retention.bytes=0"));

        Await.until("the other records have left the disk", () -> offset(new Query.EarliestLocal()) == 14);
        Await.until(
                "the lost object's first record is read", () -> failureAt(11).isEmpty());
    }

    @Test
    void aDamagedObjectWhoseFirstRecordsAreDeletedIsReplaced() throws IOException {
        start("one");
        writeLargeBatches(5);
        cluster().ask(alter("remote.storage.enable=true"));
        Await.until("the closed segments are uploaded", () -> offset(new Query.LatestTiered()) >= 3);
        cluster().retry(new DeleteRecords(TOPIC, 0, 3, TIMEOUT));
        Await.until(
                "the first records have left the disk",
                () -> cluster().retry(new DescribeTiering(TOPIC, true)).partitions().stream()
                        .anyMatch(each -> each.localBytes() < 2_000_000));
        Path object = objects().getFirst();
        int inFourthBatch = 2_700_000;

        flipBit(object, inFourthBatch);
        cluster().ask(alter("local.retention.bytes=0"));

        Await.until("the other records have left the disk", () -> offset(new Query.EarliestLocal()) == 5);
        Await.until("the remaining record is read", () -> failureAt(3).isEmpty());
        Await.until("the damaged object is deleted", () -> !Files.exists(object));
    }

    private static void flipBit(Path object, int position) throws IOException {
        byte[] bytes = Files.readAllBytes(object);
        bytes[position] ^= 1;
        Files.write(object, bytes);
    }
}
