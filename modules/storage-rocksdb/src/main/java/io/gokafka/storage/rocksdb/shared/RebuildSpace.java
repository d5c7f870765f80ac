package io.gokafka.storage.rocksdb.shared;

import io.gokafka.storage.rocksdb.common.RocksSettings;
import java.io.IOException;

/** Makes sure that an index rebuild has the disk space to finish, because space is normally freed only with a complete index. */
final class RebuildSpace {
    /** A rebuilt index is larger than the lost one until RocksDB has merged its tables. */
    private static final double UNMERGED = 1.5;

    /** A file's index entries take up to one part in this many of its size. */
    private static final int ENTRIES_PER_FILE = 4;

    /** Left free for the commands that free space, in case there is no reserve. */
    private static final long FLOOR_BYTES = 2 << 20;

    /** One step of freeing space. It may pause for a second. */
    interface Relief {
        void step() throws IOException;
    }

    private final LogFolder folder;
    private final ReserveFile reserve;
    private final IndexSizeNote note;
    private volatile long missingBytes;
    private volatile Relief relief = () -> {};

    RebuildSpace(LogFolder folder, RocksSettings settings) {
        this.folder = folder;
        this.reserve = ReserveFile.beside(folder, settings.fileSize());
        this.note = IndexSizeNote.beside(folder);
    }

    void relieveBy(Relief relief) {
        this.relief = relief;
    }

    /** Called when the size of the index on disk may have changed. */
    void measured(long storedBytes, boolean isComplete) {
        if (isComplete) {
            note.update(storedBytes);
        } else {
            missingBytes = (long) (UNMERGED * Math.max(0, note.read() - storedBytes));
        }
    }

    /** About how much a running rebuild has yet to write. Never waits. */
    long missingBytes() {
        return missingBytes;
    }

    /** Whether buffered changes can be flushed. Gives up the reserve if that is what it takes. */
    boolean makeRoomToFlush(long bufferedBytes) throws IOException {
        boolean fits = reserve.availableBytes() >= bufferedBytes;
        if (fits) {
            reserve.makeRoom(bufferedBytes);
        }
        return fits;
    }

    /** Whether one more file can be indexed and flushed without the reserve, which has to be left for freeing space. */
    boolean hasRoomToIndex(int file, long bufferedBytes) throws IOException {
        long entries = Math.max(0, Disk.sizeOf(folder.file(file))) / ENTRIES_PER_FILE;
        return folder.freeBytes() >= bufferedBytes + entries + FLOOR_BYTES;
    }

    void relieve() throws IOException {
        relief.step();
    }
}
