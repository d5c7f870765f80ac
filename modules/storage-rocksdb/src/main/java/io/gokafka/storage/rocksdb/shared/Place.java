package io.gokafka.storage.rocksdb.shared;

/** A byte of the shared log as one number: the file in the upper half, the position in the lower half. Places of appended files are ordered. */
final class Place {
    private Place() {}

    static long of(int file, long position) {
        return (long) file << Integer.SIZE | position;
    }

    static long startOf(int file) {
        return of(file, 0);
    }

    static int file(long place) {
        return (int) (place >> Integer.SIZE);
    }

    static long position(long place) {
        return Integer.toUnsignedLong((int) place);
    }
}
