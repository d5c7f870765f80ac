package io.gokafka.broker.partition.state;

import io.gokafka.api.record.ControlBatch;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.broker.codec.StoredInput;
import io.gokafka.common.topic.KeyStamp;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The recent idempotency keys of a log, derived from the {@link KeyStamp}s of its batches. A key leaves the table only by expiring. A
 * replica that has no memory for a key remembers that it is {@linkplain #isComplete incomplete} until that key would have expired.
 *
 * <p>Threading: thread-safe.
 */
public final class KeyTable {
    private static final long GENERATION_MILLIS = Duration.ofMinutes(1).toMillis();
    private static final long NONE = Long.MIN_VALUE;

    /** A batch in the log, with the offset of its first record. */
    public record Stored(KeyStamp stamp, long baseOffset) {}

    /** By the minute of their batches' timestamps. */
    private final NavigableMap<Long, KeyGeneration> generations = new TreeMap<>();

    /** The latest generation that is missing a key, or {@link #NONE}. */
    private long incomplete = NONE;

    private int sealedAt;
    private int size;

    KeyTable() {}

    /** The entry after which a log accepts no new anchor batch with a lower partition count. */
    public static RecordBatch seal(int partitions, long timestamp) {
        byte[] value = ByteBuffer.allocate(Integer.BYTES).putInt(partitions).array();
        return new ControlBatch(ControlBatch.Type.KEYS_SEALED, value).toBatch(timestamp);
    }

    synchronized void onSeal(ControlBatch seal) {
        sealedAt = Math.max(sealedAt, ByteBuffer.wrap(seal.value()).getInt());
    }

    /** Notes a stamped batch that is in the log now. */
    synchronized void onAppend(RecordBatch batch, long now, boolean hasRoom) {
        // The batch's time keeps the table small during a long replay, and holds back a clock that is ahead.
        expire(Math.min(now, batch.baseTimestamp()));
        long minute = batch.baseTimestamp() / GENERATION_MILLIS;
        if (!hasRoom) {
            incomplete = Math.max(incomplete, minute);
            return;
        }
        KeyGeneration keys = generations.computeIfAbsent(minute, _ -> new KeyGeneration());
        size -= keys.size();
        keys.add(KeyStamp.of(batch), batch.baseOffset());
        size += keys.size();
    }

    /** Forgets the keys that have expired by a time that has definitely been reached, in epoch milliseconds. */
    synchronized void expire(long now) {
        long firstKept = (now - KeyStamp.KEPT.toMillis()) / GENERATION_MILLIS;
        while (!generations.isEmpty() && generations.firstKey() < firstKept) {
            size -= generations.pollFirstEntry().getValue().size();
        }
        if (incomplete < firstKept) {
            incomplete = NONE;
        }
    }

    public synchronized Optional<Stored> find(long id) {
        for (KeyGeneration keys : generations.descendingMap().values()) {
            Stored found = keys.find(id);
            if (found != null) {
                return Optional.of(found);
            }
        }
        return Optional.empty();
    }

    /** Whether a key that {@link #find} does not know is certain to be new. */
    public synchronized boolean isComplete() {
        return incomplete == NONE;
    }

    /** The highest partition count of a {@link #seal} in the log, or 0. */
    public synchronized int sealedAt() {
        return sealedAt;
    }

    /** Whether any remembered anchor batch was routed with fewer partitions. */
    public synchronized boolean hasAnchorsBelow(int partitions) {
        return generations.values().stream().anyMatch(keys -> keys.lowestCount() < partitions);
    }

    synchronized int size() {
        return size;
    }

    /** Whether there is nothing to save. */
    synchronized boolean isBlank() {
        return size == 0 && sealedAt == 0 && incomplete == NONE;
    }

    synchronized void clear() {
        generations.clear();
        incomplete = NONE;
        sealedAt = 0;
        size = 0;
    }

    synchronized void write(DataOutputStream out) throws IOException {
        out.writeInt(sealedAt);
        out.writeLong(incomplete);
        out.writeInt(generations.size());
        for (Map.Entry<Long, KeyGeneration> each : generations.entrySet()) {
            out.writeLong(each.getKey());
            each.getValue().write(out);
        }
    }

    /** Replaces the table with what {@link #write} has written. */
    synchronized void read(DataInputStream in) throws IOException {
        clear();
        sealedAt = in.readInt();
        incomplete = in.readLong();
        for (int left = StoredInput.count(in); left > 0; left--) {
            long minute = in.readLong();
            KeyGeneration keys = KeyGeneration.read(in);
            generations.put(minute, keys);
            size += keys.size();
        }
    }
}
