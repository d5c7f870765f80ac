package io.gokafka.search;

/** The hashes of the states that were reached, each with its budget. A table with open addressing keeps a state in 16 bytes. */
final class Visited {
    private static final long FREE = 0;

    /** Pairs of a hash and a budget. */
    private long[] table = new long[1 << 12];

    private int size;

    /** Returns false when the state was reached before with at least this budget, so that nothing new can follow. */
    boolean add(long stateHash, long budget) {
        long hash = stateHash == FREE ? 1 : stateHash;
        int slot = firstSlot(hash);
        for (; table[slot] != FREE; slot = nextSlot(slot)) {
            if (table[slot] == hash && Budget.covers(table[slot + 1], budget)) {
                return false;
            }
        }
        table[slot] = hash;
        table[slot + 1] = budget;
        if (++size > table.length / 8 * 3) {
            grow();
        }
        return true;
    }

    int size() {
        return size;
    }

    private int firstSlot(long hash) {
        return (int) hash & (table.length - 2);
    }

    private int nextSlot(int slot) {
        return (slot + 2) & (table.length - 2);
    }

    private void grow() {
        long[] old = table;
        table = new long[2 * old.length];
        for (int i = 0; i < old.length; i += 2) {
            if (old[i] != FREE) {
                int slot = firstSlot(old[i]);
                while (table[slot] != FREE) {
                    slot = nextSlot(slot);
                }
                System.arraycopy(old, i, table, slot, 2);
            }
        }
    }
}
