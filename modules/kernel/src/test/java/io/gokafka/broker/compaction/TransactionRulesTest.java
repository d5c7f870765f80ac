package io.gokafka.broker.compaction;

import static io.gokafka.broker.fake.TestBatches.TIME;
import static io.gokafka.broker.fake.TransactionBatches.aborted;
import static io.gokafka.broker.fake.TransactionBatches.committed;
import static io.gokafka.broker.fake.TransactionBatches.written;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.record.CompactionMark;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.broker.compaction.AbortedTransactions.Span;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What compaction leaves of transactions; each batch stands ten offsets after the one before it. */
final class TransactionRulesTest {
    private static final long PRODUCER = 7;

    private final LatestOffsets latest = LatestOffsets.of(KeyHash.md5(), 10_000, 100);
    private LastBatches producers = new LastBatches(0, 10);
    private CompactionMark mark = new CompactionMark(1000, 500, 500, TIME);
    private AbortedTransactions aborted = AbortedTransactions.NONE;

    private void latest(String key, long offset) {
        assertTrue(latest.put(ByteBuffer.wrap(key.getBytes(StandardCharsets.UTF_8)), offset));
    }

    /** What is left, as its records and markers with their offsets; a batch without records is {@code offset:empty}. */
    private List<String> left(long from, RecordBatch... batches) {
        CompactionRules rules = new CompactionRules(mark, latest, producers, aborted);
        List<String> left = new ArrayList<>();
        for (int i = 0; i < batches.length; i++) {
            batches[i].assign(from + 10L * i, 1);
            Optional<RecordBatch> kept = rules.keep(batches[i]);
            kept.ifPresent(batch -> {
                assertTrue(batch.isTransactional());
                left.add(batch.baseOffset() + ":" + (batch.isControl() ? "marker" : keys(batch)));
            });
        }
        return left;
    }

    private static String keys(RecordBatch batch) {
        return batch.recordCount() == 0
                ? "empty"
                : String.join(
                        ",", batch.records().stream().map(r -> r.keyText()).toList());
    }

    @Test
    void recordsOfACommittedTransactionAreCompactedLikeAnyOthers() {
        latest("a", 900);
        assertEquals(
                List.of("10:b", "20:marker"),
                left(10, written(PRODUCER, 0, 0, "a=1", "b=1"), committed(PRODUCER, 0, 1)));
    }

    @Test
    void recordsOfAnAbortedTransactionGoEvenIfNothingReplacesThem() {
        aborted = new AbortedTransactions(List.of(new Span(PRODUCER, 10, 30)));
        assertEquals(
                List.of("40:c", "50:marker"),
                left(
                        10,
                        written(PRODUCER, 0, 0, "a=1"),
                        written(PRODUCER, 0, 1, "b"),
                        aborted(PRODUCER, 0, 1),
                        written(PRODUCER, 0, 2, "c=1"),
                        committed(PRODUCER, 0, 2)));
    }

    @Test
    void anAbortedTransactionIsThatOfItsProducerAlone() {
        aborted = new AbortedTransactions(List.of(new Span(PRODUCER, 10, 40)));
        assertEquals(
                List.of("20:b", "30:marker"),
                left(
                        10,
                        written(PRODUCER, 0, 0, "a=1"),
                        written(8, 0, 0, "b=1"),
                        committed(8, 0, 1),
                        aborted(PRODUCER, 0, 1)));
    }

    @Test
    void aMarkerStaysAsLongAsARecordOfItsTransaction() {
        latest("a", 900);
        assertEquals(
                List.of("20:b", "30:marker"),
                left(
                        10,
                        written(PRODUCER, 0, 0, "a=1"),
                        written(PRODUCER, 0, 1, "b=1"),
                        committed(PRODUCER, 0, 1),
                        written(PRODUCER, 0, 2, "a=2"),
                        committed(PRODUCER, 0, 2)));
    }

    @Test
    void markersWithoutRecordsGoAsTombstonesDo() {
        assertEquals(List.of("500:marker"), left(490, committed(PRODUCER, 0, 1), committed(PRODUCER, 0, 2)));
    }

    @Test
    void theMarkerOfAnAbortedTransactionStaysUntilItsProducerMayBeForgotten() {
        mark = new CompactionMark(1000, 500, 100, TIME);
        assertEquals(
                List.of("100:marker"),
                left(80, committed(PRODUCER, 0, 1), aborted(PRODUCER, 0, 2), aborted(PRODUCER, 0, 3)));
    }

    @Test
    void theLastMarkerOfAProducerStaysForItsEpoch() {
        latest("a", 900);
        RecordBatch[] batches = {
            written(PRODUCER, 0, 0, "a=1"),
            committed(PRODUCER, 1, 1),
            written(PRODUCER, 1, 0, "a=1"),
            committed(PRODUCER, 2, 2)
        };
        for (int i = 0; i < batches.length; i++) {
            batches[i].assign(10 + 10L * i, 1);
            producers.note(batches[i]);
        }
        assertEquals(List.of("30:empty", "40:marker"), left(10, batches));
        producers = new LastBatches(500, 10);
        assertEquals(List.of(), left(10, batches));
    }
}
