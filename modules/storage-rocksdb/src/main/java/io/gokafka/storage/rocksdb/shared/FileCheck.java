package io.gokafka.storage.rocksdb.shared;

import io.gokafka.api.record.InvalidBatchException;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.storage.CorruptLogException;
import io.gokafka.api.storage.StorageScrub;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;

/**
 * Scrubs the entries of some chunks in file order, checking each batch against its checksum, the index and its log's terms. Not
 * thread-safe.
 */
final class FileCheck {
    private static final int WINDOW_BYTES = 256 << 10;

    private record Row(Chunk chunk, int number, Chunk.Mark before) {
        int position() {
            return chunk.position(number);
        }

        int size() {
            return chunk.size(number);
        }
    }

    private final Places places;
    private final int file;
    private final Map<Long, LogImage> logs = new HashMap<>();
    private final StorageScrub.Listener listener;
    private ByteBuffer window = ByteBuffer.allocate(0);
    private int windowStart;
    private boolean isWindowRead;

    FileCheck(Places places, int file, List<LogImage> logs, StorageScrub.Listener listener) {
        this.places = places;
        this.file = file;
        this.listener = listener;
        logs.forEach(log -> this.logs.put(log.number(), log));
    }

    void run(List<Chunk> chunks) throws InterruptedException {
        PriorityQueue<Row> rows = new PriorityQueue<>(Comparator.comparingInt(Row::position));
        long end = 0;
        for (Chunk chunk : chunks) {
            rows.add(new Row(chunk, 0, chunk.start()));
            end = Math.max(end, chunk.endPosition(chunk.count() - 1));
        }
        listener.read(chunks.stream().mapToInt(Chunk::count).sum() * Chunk.ROW);
        for (Row row = rows.poll(); row != null && places.files().has(file); row = rows.poll()) {
            LogImage log = logs.get(row.chunk().log());
            long index = row.before().index();
            if (log != null && index >= log.layout().firstIndex() && !(load(row, end) && isWhole(row, log))) {
                listener.suspect(log.id(), index);
            }
            if (row.number() + 1 < row.chunk().count()) {
                rows.add(new Row(row.chunk(), row.number() + 1, row.chunk().after(row.before(), row.number())));
            }
        }
    }

    /** Loads the window that contains a row. Returns false for every row in a window that could not be read completely. */
    private boolean load(Row row, long end) throws InterruptedException {
        if (row.position() < windowStart || row.position() - windowStart + row.size() > window.limit()) {
            int size = (int) Math.min(end - row.position(), Math.max(row.size(), WINDOW_BYTES));
            // The overlap with the previous window has already been reported to the listener.
            int counted = row.position() < windowStart ? 0 : Math.max(0, windowStart + window.limit() - row.position());
            window = (size > window.capacity() ? ByteBuffer.allocate(size) : window)
                    .clear()
                    .limit(size);
            windowStart = row.position();
            isWindowRead = readWindow();
            listener.read(size - counted);
        }
        return isWindowRead;
    }

    private boolean readWindow() {
        int[] pinned = {file};
        places.tail().writeOut(Place.of(file, (long) windowStart + window.limit()));
        try {
            places.files().pin(pinned);
            try {
                places.files().read(file, windowStart, window);
                return true;
            } finally {
                places.files().unpin(pinned);
            }
        } catch (CorruptLogException | MissingEntryException _) {
            return false;
        }
    }

    private boolean isWhole(Row row, LogImage log) {
        try {
            RecordBatch batch = RecordBatch.at(window.slice(row.position() - windowStart, row.size()));
            return batch.sizeInBytes() == row.size()
                    && batch.crcMatches()
                    && batch.baseOffset() == row.before().offset()
                    && batch.leaderEpoch()
                            == log.layout().terms().termAt(row.before().index());
        } catch (InvalidBatchException _) {
            return false;
        }
    }
}
