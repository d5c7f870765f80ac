package io.gokafka.tck.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.gokafka.api.record.FilteredBatch;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.record.TransactionMarker;
import io.gokafka.api.storage.EntryFilter;
import io.gokafka.api.storage.EntryPosition;
import io.gokafka.api.storage.PartitionLog;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Rules for transactions, whose markers take one offset each and which compaction may partly remove. */
public interface TransactionRules extends HasStorage {
    /** The number of producers, which take turns. */
    int PRODUCERS = 3;

    /** Appends transactions of two records and a marker each. Every other one commits. */
    private void fill(int transactions) {
        for (int i = 0; i < transactions; i++) {
            world().append(
                            Batches.transactional(1, i % PRODUCERS, "a" + i, "b" + i),
                            Batches.marker(1, i % PRODUCERS, i % 2 == 0));
        }
    }

    /** Keeps only the second record and the marker of each of producer 0's transactions. */
    private static EntryFilter filter() {
        return batch -> {
            Optional<RecordBatch> stays = Optional.of(batch).filter(b -> b.producerId() == 0);
            return batch.isControl()
                    ? stays
                    : stays.map(b -> FilteredBatch.of(b, record -> record.offset() > b.baseOffset()));
        };
    }

    @Test
    default void aMarkerTakesAnOffset() {
        fill(2);
        PartitionLog log = world().log();
        assertEquals(6, log.bounds().endOffset());
        assertEquals(4, log.entryAtOffset(5).orElseThrow().index());
        List<RecordBatch> read = Batches.in(log.read(2, 6, Integer.MAX_VALUE));
        assertEquals(3, read.size());
        assertEquals(
                new TransactionMarker(0, (short) 0, true, 1, 1),
                TransactionMarker.of(read.getFirst()).orElseThrow());
    }

    @Test
    default void whatStaysOfATransactionIsStillPartOfItAndMarkersMayGo() {
        assumeTrue(world().storage().canCompact(), "needs a storage that can compact");
        fill(45);
        long end = world().log().segments().getLast().firstIndex() - 1;
        assertTrue(world().log().rewrite(1, end, filter()));

        for (int round = 0; round < 2; round++) {
            PartitionLog log = world().log();
            for (long index = 1; index <= end; index++) {
                long transaction = (index - 1) / 2;
                long offset = transaction * 3 + (index % 2 == 0 ? 2 : 0);
                EntryPosition entry = log.entryAtOffset(offset).orElseThrow();
                assertEquals(entry, log.entryAtIndex(index).orElseThrow());
                assertEquals(transaction % PRODUCERS == 0, entry.hasRecords());
                if (entry.hasRecords()) {
                    checkPart(log, entry, transaction);
                }
            }
            log.sync();
            world().crash();
        }
    }

    private static void checkPart(PartitionLog log, EntryPosition entry, long transaction) {
        RecordBatch batch = Batches.in(log.readEntries(entry.index(), entry.index(), Integer.MAX_VALUE))
                .getFirst();
        assertTrue(batch.isTransactional());
        assertEquals(0, batch.producerId());
        if (batch.isControl()) {
            assertEquals(
                    transaction % 2 == 0,
                    TransactionMarker.of(batch).orElseThrow().commits());
        } else {
            assertEquals("b" + transaction, batch.records().getFirst().valueText());
        }
    }
}
