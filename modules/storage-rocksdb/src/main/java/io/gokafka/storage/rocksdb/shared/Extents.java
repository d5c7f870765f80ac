package io.gokafka.storage.rocksdb.shared;

import java.util.Arrays;

/** Byte ranges in shared files that together form one logical sequence. Built by one thread, then readable by any. */
final class Extents {
    private int[] files = new int[4];
    private int[] positions = new int[4];

    /** Where each extent ends in the sequence. */
    private int[] ends = new int[4];

    private int count;

    static Extents of(Chunk chunk) {
        Extents extents = new Extents();
        for (int row = 0; row < chunk.count(); row++) {
            extents.add(chunk.file(), chunk.position(row), chunk.size(row));
        }
        return extents;
    }

    void add(int file, int position, int size) {
        int end = Math.addExact(size(), size);
        if (count == 0 || files[count - 1] != file || endPosition(count - 1) != position) {
            if (count == files.length) {
                files = Arrays.copyOf(files, 2 * count);
                positions = Arrays.copyOf(positions, 2 * count);
                ends = Arrays.copyOf(ends, 2 * count);
            }
            files[count] = file;
            positions[count++] = position;
        }
        ends[count - 1] = end;
    }

    int count() {
        return count;
    }

    /** The total size in bytes. */
    int size() {
        return start(count);
    }

    /** Where an extent begins in the sequence. */
    int start(int extent) {
        return extent == 0 ? 0 : ends[extent - 1];
    }

    int size(int extent) {
        return ends[extent] - start(extent);
    }

    int file(int extent) {
        return files[extent];
    }

    long position(int extent) {
        return positions[extent];
    }

    long endPosition(int extent) {
        return position(extent) + size(extent);
    }

    /** The extent that contains the byte at {@code offset} in the sequence. */
    int at(int offset) {
        return Bisection.first(count, extent -> ends[extent] > offset);
    }

    /**
     * The last extent that a single read starting at {@code first} can cover, if it spans at most {@code maxSpan} bytes and no gap exceeds
     * {@code maxGap}.
     */
    int lastNear(int first, int maxGap, int maxSpan) {
        int last = first;
        while (last + 1 < count && files[last + 1] == files[first]) {
            long gap = position(last + 1) - endPosition(last);
            if (gap < 0 || gap > maxGap || endPosition(last + 1) - position(first) > maxSpan) {
                break;
            }
            last++;
        }
        return last;
    }

    /** The files of the extents, without consecutive duplicates. */
    int[] files() {
        int[] found = new int[count];
        int distinct = 0;
        for (int extent = 0; extent < count; extent++) {
            if (extent == 0 || files[extent] != files[extent - 1]) {
                found[distinct++] = files[extent];
            }
        }
        return Arrays.copyOf(found, distinct);
    }

    /** The highest {@link Place} at which an extent in an appended file ends; 0 if there is none. */
    long lastPlace() {
        long last = 0;
        for (int extent = 0; extent < count; extent++) {
            last = Math.max(last, Place.of(files[extent], endPosition(extent)));
        }
        return last;
    }
}
