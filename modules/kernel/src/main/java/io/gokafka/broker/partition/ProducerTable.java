package io.gokafka.broker.partition;

import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.record.TransactionMarker;
import io.gokafka.api.request.DescribeProducers;
import io.gokafka.broker.codec.StoredInput;
import io.gokafka.broker.partition.ProducerEntry.Appended;
import io.gokafka.broker.partition.ProducerEntry.End;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The idempotent producers of a log, derived from its batches. A producer is forgotten after a long silence, or when it is the longest silent beyond
 * {@link #MAX_PRODUCERS}. A producer with an open transaction is never forgotten. Replicas may forget different producers; {@link SequenceGaps}
 * handles the batches of a forgotten producer.
 *
 * <p>Threading: safe for use by several threads.
 */
final class ProducerTable {
    /** The most producers that a partition remembers. */
    static final int MAX_PRODUCERS = 10_000;

    /** Ordered by the last batch: the producer that has been silent longest comes first. */
    private final LinkedHashMap<Long, ProducerEntry> producers = new LinkedHashMap<>();

    private final TransactionTable transactions;

    /** @param transactions the transactions of the same log */
    ProducerTable(TransactionTable transactions) {
        this.transactions = transactions;
    }

    /** Notes a batch that is in the log now. */
    synchronized void onAppend(RecordBatch batch, long now) {
        if (batch.producerId() == RecordBatch.NO_PRODUCER_ID) {
            return;
        }
        ProducerEntry before = producers.remove(batch.producerId());
        producers.put(batch.producerId(), after(before, batch, now));
        if (producers.size() > MAX_PRODUCERS) {
            forget(Long.MAX_VALUE, 1);
        }
    }

    private static ProducerEntry after(@Nullable ProducerEntry before, RecordBatch batch, long now) {
        if (batch.isControl()) {
            return TransactionMarker.of(batch)
                    .map(marker -> ProducerEntry.ended(before, marker, batch.maxTimestamp(), now))
                    .orElseThrow(() -> new IllegalStateException("a producer's control batch is no marker: " + batch));
        }
        return before == null ? ProducerEntry.first(batch, now) : before.with(batch, now);
    }

    synchronized void forget(long producerId) {
        producers.remove(producerId);
    }

    /** Forgets the producers that were last seen before a time. */
    synchronized void forgetSilentSince(long time) {
        forget(time, Integer.MAX_VALUE);
    }

    /** Forgets up to {@code atMost} producers that were last seen before a time, the longest silent first. */
    private void forget(long time, int atMost) {
        Iterator<Map.Entry<Long, ProducerEntry>> oldest = producers.entrySet().iterator();
        int left = atMost;
        while (left > 0 && oldest.hasNext()) {
            Map.Entry<Long, ProducerEntry> producer = oldest.next();
            if (producer.getValue().lastSeen() >= time) {
                return;
            }
            if (transactions.open(producer.getKey()).isEmpty()) {
                oldest.remove();
                left--;
            }
        }
    }

    synchronized Optional<ProducerEntry> get(long producerId) {
        return Optional.ofNullable(producers.get(producerId));
    }

    synchronized int size() {
        return producers.size();
    }

    synchronized void clear() {
        producers.clear();
    }

    synchronized List<DescribeProducers.Producer> describe() {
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
        out.writeInt(producers.size());
        for (Map.Entry<Long, ProducerEntry> producer : producers.entrySet()) {
            out.writeLong(producer.getKey());
            out.writeLong(producer.getValue().lastSeen());
            write(out, producer.getValue());
            if (withEnds) {
                out.writeLong(producer.getValue().lastEnd().number());
                out.writeInt(producer.getValue().lastEnd().coordinatorTerm());
            }
        }
    }

    /** Replaces the table by what {@link #write} has written. */
    synchronized void read(DataInputStream in, boolean withEnds) throws IOException {
        clear();
        in.readBoolean();
        int count = StoredInput.count(in);
        for (int i = 0; i < count; i++) {
            long id = in.readLong();
            ProducerEntry producer = read(in, in.readLong());
            producers.put(id, withEnds ? producer.with(new End(in.readLong(), in.readInt())) : producer);
        }
    }

    /** Replaces the table by one of the first version, which had the producers alone. */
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
