package io.gokafka.broker.partition.state;

import io.gokafka.api.record.CompactionMark;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.record.TransactionMarker;
import io.gokafka.broker.codec.StoredInput;
import io.gokafka.broker.compaction.AbortedTransactions;
import io.gokafka.common.storage.BatchHeader;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * A partition's open transactions, and its aborted transactions that still have records. Derived from the log; no open transaction expires.
 *
 * <p>Threading: safe for use by several threads.
 */
public final class TransactionTable {
    /** The offset returned when there is no matching transaction or marker. */
    static final long NONE = Long.MAX_VALUE;

    /** At this many aborted transactions, which take 32 MB of the snapshot, a partition rejects new transactions. */
    static final int MAX_ABORTED = 1_000_000;

    /**
     * An open transaction.
     *
     * @param epoch the producer's epoch
     * @param firstOffset the offset of its first record
     * @param since the highest timestamp of its first batch, in epoch milliseconds
     */
    public record Open(short epoch, long firstOffset, long since) {}

    /**
     * A transaction that was aborted.
     *
     * @param producerId its producer
     * @param firstOffset the offset of its first record
     * @param markerOffset the offset of the abort marker
     * @param stableOffset the last stable offset right after the marker; no transaction that ends later begins before this offset
     */
    public record Aborted(long producerId, long firstOffset, long markerOffset, long stableOffset) {}

    /** By producer ID, in ascending order of first offset. */
    private final LinkedHashMap<Long, Open> open = new LinkedHashMap<>();

    private final AbortedIndex aborted = new AbortedIndex();

    /** Aborted transactions with markers below this offset have been dropped. Only grows, until {@link #clear}. */
    private long forgottenBelow;

    /** Notes a transactional batch that is in the log now. */
    synchronized void onAppend(RecordBatch batch) {
        if (batch.recordCount() == 0) {
            return;
        }
        if (batch.isControl()) {
            TransactionMarker.of(batch).ifPresent(marker -> end(marker, batch.baseOffset()));
        } else {
            open.computeIfAbsent(
                    batch.producerId(), _ -> new Open(batch.producerEpoch(), batch.baseOffset(), batch.maxTimestamp()));
        }
    }

    private void end(TransactionMarker marker, long offset) {
        Open ended = open.remove(marker.producerId());
        if (ended != null && !marker.commits()) {
            long stable = Math.min(firstOpenOffset(), offset + 1);
            aborted.add(new Aborted(marker.producerId(), ended.firstOffset(), offset, stable));
        }
    }

    /** Forgets the aborted transactions whose markers are below an offset, because their records are gone. */
    synchronized void startsAt(long offset) {
        if (offset > forgottenBelow) {
            forgottenBelow = offset;
            aborted.forgetBelow(offset);
        }
    }

    /** The open transaction of a producer. */
    public synchronized Optional<Open> open(long producerId) {
        return Optional.ofNullable(open.get(producerId));
    }

    /** All open transactions by their producers, the oldest first. */
    public synchronized Map<Long, Open> open() {
        return new LinkedHashMap<>(open);
    }

    /** The first offset of the oldest open transaction, or {@link #NONE}. */
    synchronized long firstOpenOffset() {
        return open.isEmpty() ? NONE : open.firstEntry().getValue().firstOffset();
    }

    /** Whether there is an abort marker at or after an offset. */
    synchronized boolean hasAbortedFrom(long offset) {
        return aborted.size() > 0 && aborted.lastMarker() >= offset;
    }

    /** The offset of the first abort marker at or after an offset, after skipping {@code passedOver} markers; {@link #NONE} for none. */
    synchronized long abortMarkerFrom(long offset, int passedOver) {
        if (aborted.size() <= passedOver || aborted.lastMarker() < offset) {
            return NONE;
        }
        int position = aborted.firstEndingFrom(offset) + passedOver;
        return position < aborted.size() ? aborted.get(position).markerOffset() : NONE;
    }

    /** The aborted transactions that may have records from one offset up to another, in the order in which they ended. */
    public synchronized List<Aborted> aborted(long from, long to) {
        List<Aborted> found = new ArrayList<>();
        forEachAborted(from, to, found::add);
        return found;
    }

    private void forEachAborted(long from, long to, Consumer<Aborted> found) {
        for (Aborted each : aborted.from(aborted.firstEndingFrom(from))) {
            if (each.firstOffset() < to) {
                found.accept(each);
            }
            if (each.stableOffset() >= to) {
                break;
            }
        }
    }

    /**
     * The aborted transactions that a reader of these batches must know, in the order of their markers. A transaction is left out when its marker is
     * missing from the batches' range. Compaction has removed that marker after all its records, and a reader that waited for the marker would skip
     * records that were committed later.
     *
     * @param batches consecutive batches of the log
     */
    List<Aborted> aborted(Iterator<BatchHeader> batches) {
        long from = NONE;
        long to = 0;
        long nextAbort = -1;
        Set<Long> markers = new HashSet<>();
        while (batches.hasNext()) {
            BatchHeader batch = batches.next();
            from = Math.min(from, batch.baseOffset());
            to = batch.nextOffset();
            if (batch.isControl() && batch.baseOffset() > nextAbort) {
                nextAbort = abortMarkerFrom(batch.baseOffset(), 0);
            }
            if (batch.isControl() && batch.baseOffset() == nextAbort) {
                markers.add(nextAbort);
            }
        }
        List<Aborted> found = new ArrayList<>(aborted(from, to));
        long end = to;
        found.removeIf(each -> each.markerOffset() < end && !markers.contains(each.markerOffset()));
        return found;
    }

    /**
     * The aborted transactions that may have records in the range that this replica compacts next. Forgets the obsolete transactions first.
     *
     * @param compactedTo the offset up to which this replica has compacted its log
     */
    public synchronized AbortedTransactions toCompact(long compactedTo, CompactionMark mark) {
        startsAt(obsoleteBelow(compactedTo, mark));
        AbortedTransactions.Builder spans = new AbortedTransactions.Builder();
        forEachAborted(
                compactedTo,
                mark.upTo(),
                each -> spans.add(each.producerId(), each.firstOffset(), each.markerOffset()));
        return spans.build();
    }

    /** Below this offset, aborted transactions are obsolete: this replica has removed their records, and any replica may remove their markers. */
    static long obsoleteBelow(long compactedTo, CompactionMark mark) {
        return Math.min(compactedTo, Math.min(mark.tombstonesBelow(), mark.producersFrom()));
    }

    /**
     * Ends the transactions that began before a compaction mark's offset. Such a transaction that is still open here was committed: another replica's
     * compaction removed the marker before this replica got that part of the log.
     *
     * @param producers the producers of the same log
     */
    void endedBelow(long offset, ProducerTable producers) {
        if (firstOpenOffset() >= offset) {
            return;
        }
        Map<Long, Open> goOn = new LinkedHashMap<>();
        Map<Long, Open> later = new LinkedHashMap<>();
        open().forEach((producer, each) -> {
            if (each.firstOffset() >= offset) {
                later.put(producer, each);
            } else if (hasWrittenFrom(offset, producers.get(producer))) { // in a later transaction
                goOn.put(producer, new Open(each.epoch(), offset, each.since()));
            }
        });
        goOn.putAll(later);
        replaceOpen(goOn);
    }

    private static boolean hasWrittenFrom(long offset, Optional<ProducerEntry> producer) {
        return producer.stream()
                .flatMap(entry -> entry.recent().stream())
                .anyMatch(batch -> batch.baseOffset() >= offset);
    }

    private synchronized void replaceOpen(Map<Long, Open> all) {
        open.clear();
        open.putAll(all);
    }

    /** Forgets the open transactions, whose records were deleted and whose markers will never come. */
    synchronized void dropOpen() {
        open.clear();
    }

    synchronized int openCount() {
        return open.size();
    }

    synchronized int abortedCount() {
        return aborted.size();
    }

    synchronized boolean isEmpty() {
        return open.isEmpty() && aborted.size() == 0;
    }

    synchronized void clear() {
        forgottenBelow = 0;
        open.clear();
        aborted.clear();
    }

    synchronized void write(DataOutputStream out) throws IOException {
        out.writeInt(open.size());
        for (Map.Entry<Long, Open> each : open.entrySet()) {
            out.writeLong(each.getKey());
            out.writeShort(each.getValue().epoch());
            out.writeLong(each.getValue().firstOffset());
            out.writeLong(each.getValue().since());
        }
        out.writeInt(aborted.size());
        for (Aborted each : aborted.from(0)) {
            out.writeLong(each.producerId());
            out.writeLong(each.firstOffset());
            out.writeLong(each.markerOffset());
            out.writeLong(each.stableOffset());
        }
    }

    /** Replaces the table by what {@link #write} has written. */
    synchronized void read(DataInputStream in) throws IOException {
        clear();
        for (int left = StoredInput.count(in); left > 0; left--) {
            open.put(in.readLong(), new Open(in.readShort(), in.readLong(), in.readLong()));
        }
        for (int left = StoredInput.count(in); left > 0; left--) {
            aborted.add(new Aborted(in.readLong(), in.readLong(), in.readLong(), in.readLong()));
        }
    }
}
