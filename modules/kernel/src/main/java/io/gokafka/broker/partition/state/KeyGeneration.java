package io.gokafka.broker.partition.state;

import io.gokafka.broker.codec.StoredInput;
import io.gokafka.broker.partition.state.KeyTable.Stored;
import io.gokafka.common.topic.KeyStamp;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * The idempotency keys of one minute, which expire together. An open-addressing table in one array takes 32 to 64 bytes per key, a third of
 * what a {@code HashMap} would, and gives the garbage collector nothing to trace.
 *
 * <p>Threading: guarded by its {@link KeyTable}.
 */
final class KeyGeneration {
    /** A slot holds the ID (0 if the slot is free), the offset, and the fingerprint with the partition count. */
    private static final int SLOT = 3;

    /** Random, so that a client cannot choose IDs that collide. Each table has its own, or copying one in slot order would be quadratic. */
    private final long multiplier = ThreadLocalRandom.current().nextLong() | 1;

    private long[] slots = new long[4 * SLOT];
    private int size;
    private int lowestCount = Integer.MAX_VALUE;

    int size() {
        return size;
    }

    /** The lowest partition count of an anchor batch, or {@link Integer#MAX_VALUE}. */
    int lowestCount() {
        return lowestCount;
    }

    @Nullable Stored find(long id) {
        int at = slotOf(id);
        return slots[at] == 0 ? null : new Stored(stampAt(slots, at), slots[at + 1]);
    }

    void add(KeyStamp stamp, long offset) {
        if (4L * (size + 1) > 3L * (slots.length / SLOT)) {
            grow();
        }
        int at = slotOf(stamp.id());
        size += slots[at] == 0 ? 1 : 0;
        slots[at] = stamp.id();
        slots[at + 1] = offset;
        slots[at + 2] = (long) stamp.fingerprint() << Integer.SIZE | stamp.partitions();
        if (stamp.partitions() > 0) {
            lowestCount = Math.min(lowestCount, stamp.partitions());
        }
    }

    private static KeyStamp stampAt(long[] slots, int at) {
        return new KeyStamp(slots[at], (int) (slots[at + 2] >>> Integer.SIZE), (int) slots[at + 2]);
    }

    private void grow() {
        long[] old = slots;
        slots = new long[2 * old.length];
        for (int at = 0; at < old.length; at += SLOT) {
            if (old[at] != 0) {
                System.arraycopy(old, at, slots, slotOf(old[at]), SLOT);
            }
        }
    }

    /** The position of an ID, or of the free slot where it belongs. */
    private int slotOf(long id) {
        int mask = slots.length / SLOT - 1;
        int slot = (int) ((id * multiplier) >>> Long.numberOfLeadingZeros(mask));
        while (slots[slot * SLOT] != 0 && slots[slot * SLOT] != id) {
            slot = (slot + 1) & mask;
        }
        return slot * SLOT;
    }

    void write(DataOutputStream out) throws IOException {
        out.writeInt(size);
        for (int at = 0; at < slots.length; at += SLOT) {
            if (slots[at] != 0) {
                KeyStamp stamp = stampAt(slots, at);
                out.writeLong(stamp.id());
                out.writeInt(stamp.fingerprint());
                out.writeShort(stamp.partitions());
                out.writeLong(slots[at + 1]);
            }
        }
    }

    static KeyGeneration read(DataInputStream in) throws IOException {
        KeyGeneration keys = new KeyGeneration();
        for (int left = StoredInput.count(in); left > 0; left--) {
            keys.add(new KeyStamp(in.readLong(), in.readInt(), in.readUnsignedShort()), in.readLong());
        }
        return keys;
    }
}
