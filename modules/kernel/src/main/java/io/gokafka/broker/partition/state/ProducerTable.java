package io.gokafka.broker.partition.state;

import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.record.TransactionMarker;
import io.gokafka.api.request.DescribeProducers;
import io.gokafka.broker.codec.StoredInput;
import io.gokafka.broker.partition.state.ProducerEntry.Appended;
import io.gokafka.broker.partition.state.ProducerEntry.End;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The idempotent producers of a log, derived from its batches. A producer expires after a long idle period, or after a short one in a table
 * of more than {@link #USUAL_PRODUCERS}. Neither happens to a producer with an open transaction. The {@link ProducerBudget} bounds the
 * number of recent producers. Replicas may forget different producers; {@code SequenceGaps} handles batches from a forgotten one.
 *
 * <p>Threading: safe for use by several threads.
 */
public final class ProducerTable {
    /** Beyond this many, a partition remembers only the producers that may still retry. */
    public static final int USUAL_PRODUCERS = 10_000;

    /** By producer ID, least recently active first. */
    private LinkedHashMap<Long, ProducerEntry> producers = new LinkedHashMap<>();

    /** Disjoint from {@link #producers}. */
    private final ExpiredProducers expired = new ExpiredProducers();

    private final TransactionTable transactions;

    /** Receives every change in size. The changes add up to {@link #counted}. */
    private IntConsumer total = _ -> {};

    private int counted;
    private int largestSize;
    private long turnover;

    /** @param transactions the transactions of the same log */
    public ProducerTable(TransactionTable transactions) {
        this.transactions = transactions;
    }

    /** Whether a batch shows that its producer has written before, even if no table remembers the producer. */
    static boolean isOfEstablishedProducer(RecordBatch batch) {
        return batch.baseSequence() > 0 || batch.producerEpoch() > 0;
    }

    /** Moves this table's producer count from the current total to another one. */
    synchronized void countIn(IntConsumer sum) {
        total.accept(-counted);
        total = sum;
        counted = producers.size();
        total.accept(counted);
    }

    /** How many producers were added or forgotten since this table was created or restored. */
    synchronized long turnover() {
        return turnover;
    }

    private void sizeChanged() {
        int change = producers.size() - counted;
        if (change == 0) {
            return;
        }
        largestSize = Math.max(largestSize, counted);
        counted += change;
        total.accept(change);
        turnover += Math.abs(change);
        if (counted < largestSize / 4) {
            producers = new LinkedHashMap<>(producers); // a map never shrinks its array
            largestSize = counted;
        }
    }

    /** Notes a batch that is in the log now. */
    public synchronized void onAppend(RecordBatch batch, long now) {
        if (batch.producerId() == RecordBatch.NO_PRODUCER_ID) {
            return;
        }
        ProducerEntry before = producers.remove(batch.producerId());
        if (before == null) {
            expired.remove(batch.producerId());
        }
        producers.put(batch.producerId(), after(before, batch, now));
        sizeChanged();
        forgetSurplus(now);
    }

    /** Evicts producers beyond {@link #USUAL_PRODUCERS} once they can no longer retry. Spares a tenth for those with several batches. */
    synchronized void forgetSurplus(long now) {
        if (producers.size() > USUAL_PRODUCERS) {
            long before = now - ProducerBudget.SHORT_EXPIRATION.toMillis();
            forget(
                    producer -> producer.lastSeen() < before,
                    producers.size() - USUAL_PRODUCERS,
                    USUAL_PRODUCERS / 10,
                    (_, _) -> {});
        }
    }

    private static ProducerEntry after(@Nullable ProducerEntry before, RecordBatch batch, long now) {
        if (batch.isControl()) {
            return TransactionMarker.of(batch)
                    .map(marker -> ProducerEntry.ended(before, marker, batch.maxTimestamp(), now))
                    .orElseThrow(() -> new IllegalStateException(
                            "a producer's control batch is not a transaction marker: " + batch));
        }
        return before == null ? ProducerEntry.first(batch, now) : before.with(batch, now);
    }

    synchronized void forget(long producerId) {
        producers.remove(producerId);
        expired.remove(producerId);
        sizeChanged();
    }

    /**
     * Caps last-seen times at {@code now}. A single future time, from a bad clock or timestamp, would stop all later producers from
     * expiring.
     */
    synchronized void seenBy(long now) {
        producers.replaceAll((_, producer) -> producer.seenBy(now));
    }

    /** Forgets the producers that were last seen before a time, except for the last batch of each. */
    synchronized void forgetSilentSince(long time) {
        forget(producer -> producer.lastSeen() < time, Integer.MAX_VALUE, 0, expired::add);
    }

    /** Keeps the last batch of at most {@code size} expired producers. */
    synchronized void limitExpired(int size) {
        expired.shrinkTo(size);
    }

    /** Whether a batch directly follows the last batch of a producer that has expired. */
    public synchronized boolean continuesExpired(RecordBatch batch) {
        return expired.isContinuedBy(batch);
    }

    /** Evicts the least recently active producers beyond {@code size}. A tenth of the slots is reserved for those with several batches. */
    synchronized void shrinkTo(int size) {
        forget(_ -> true, producers.size() - size, size / 10, (_, _) -> {});
    }

    /**
     * Evicts short-lived producers whose records are more than {@link ProducerBudget#SHORT_EXPIRATION} older than the latest batch. A
     * replica that replays a long log sees all producers at once, so only record timestamps reveal their age. Clients choose those
     * timestamps, so this rule only applies while the replica is catching up and the budget is nearly exhausted.
     */
    synchronized void forgetOutdated() {
        if (producers.size() > ProducerBudget.FEW_PRODUCERS) {
            ProducerEntry latest = producers.lastEntry().getValue();
            long before =
                    Math.min(latest.lastTimestamp(), latest.lastSeen()) - ProducerBudget.SHORT_EXPIRATION.toMillis();
            forget(
                    producer -> producer.lastTimestamp() < before
                            && producer.recent().size() < ProducerEntry.KEPT,
                    producers.size() - ProducerBudget.FEW_PRODUCERS,
                    0,
                    (_, _) -> {});
        }
    }

    /**
     * Forgets up to {@code atMost} producers, least recently active first, stopping at the first one that is not due.
     *
     * @param spared how many producers with more than one batch to skip
     */
    private void forget(
            Predicate<ProducerEntry> isDue, int atMost, int spared, BiConsumer<Long, ProducerEntry> onForgotten) {
        int toSpare = spared;
        Iterator<Map.Entry<Long, ProducerEntry>> oldest = producers.entrySet().iterator();
        int left = atMost;
        while (left > 0 && oldest.hasNext()) {
            Map.Entry<Long, ProducerEntry> producer = oldest.next();
            if (!isDue.test(producer.getValue())) {
                break;
            }
            if (toSpare > 0 && producer.getValue().recent().size() > 1) {
                toSpare--;
            } else if (transactions.open(producer.getKey()).isEmpty()) {
                onForgotten.accept(producer.getKey(), producer.getValue());
                oldest.remove();
                left--;
            }
        }
        sizeChanged();
    }

    public synchronized Optional<ProducerEntry> get(long producerId) {
        return Optional.ofNullable(producers.get(producerId));
    }

    synchronized boolean has(long producerId) {
        return producers.containsKey(producerId);
    }

    synchronized int size() {
        return producers.size();
    }

    synchronized void clear() {
        producers.clear();
        expired.shrinkTo(0);
        sizeChanged();
    }

    public synchronized List<DescribeProducers.Producer> describe() {
        List<DescribeProducers.Producer> described = new ArrayList<>(producers.size());
        producers.forEach((id, entry) -> described.add(new DescribeProducers.Producer(
                id,
                entry.epoch(),
                entry.lastSequence(),
                entry.lastTimestamp(),
                entry.lastEnd().coordinatorTerm(),
                transactions.open(id).map(TransactionTable.Open::firstOffset).orElse(-1L))));
        return described;
    }

    /** Whether there are producers that only a version with transactions can read. */
    synchronized boolean hasTransactional() {
        return producers.values().stream().anyMatch(ProducerEntry::isOfTransactions);
    }

    /** @param withEnds whether the ends of transactions are written too */
    synchronized void write(DataOutputStream out, boolean withEnds) throws IOException {
        out.writeBoolean(false); // unused: formerly, whether producers were forgotten
        List<Map.Entry<Long, ProducerEntry>> all = new ArrayList<>(expired.entries());
        all.addAll(producers.entrySet());
        out.writeInt(all.size());
        for (Map.Entry<Long, ProducerEntry> producer : all) {
            out.writeLong(producer.getKey());
            out.writeLong(producer.getValue().lastSeen());
            write(out, producer.getValue());
            if (withEnds) {
                out.writeLong(producer.getValue().lastEnd().number());
                out.writeInt(producer.getValue().lastEnd().coordinatorTerm());
            }
        }
    }

    /** Replaces the table with what {@link #write} has written. */
    synchronized void read(DataInputStream in, boolean withEnds) throws IOException {
        clear();
        in.readBoolean();
        int count = StoredInput.count(in);
        for (int i = 0; i < count; i++) {
            long id = in.readLong();
            ProducerEntry producer = read(in, in.readLong());
            ProducerEntry whole = withEnds ? producer.with(new End(in.readLong(), in.readInt())) : producer;
            if (whole.lastSeen() == ExpiredProducers.LAST_SEEN) {
                expired.add(id, whole);
            } else {
                producers.put(id, whole);
            }
        }
    }

    /** Replaces the table with one in the version 1 format, which contained only the producers. */
    synchronized void readFirstVersion(DataInputStream in, long now) throws IOException {
        clear();
        int count = StoredInput.count(in);
        for (int i = 0; i < count; i++) {
            producers.put(in.readLong(), read(in, now));
        }
    }

    private static void write(DataOutputStream out, ProducerEntry entry) throws IOException {
        out.writeShort(entry.epoch());
        out.writeLong(entry.lastTimestamp());
        out.writeByte(entry.recent().size());
        for (Appended batch : entry.recent()) {
            out.writeInt(batch.firstSequence());
            out.writeInt(batch.lastSequence());
            out.writeLong(batch.baseOffset());
            out.writeLong(batch.nextOffset());
        }
    }

    private static ProducerEntry read(DataInputStream in, long lastSeen) throws IOException {
        short epoch = in.readShort();
        long lastTimestamp = in.readLong();
        int count = in.readUnsignedByte();
        List<Appended> recent = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            recent.add(new Appended(in.readInt(), in.readInt(), in.readLong(), in.readLong()));
        }
        return new ProducerEntry(epoch, lastTimestamp, lastSeen, recent, End.NONE);
    }
}
