package io.gokafka.storage.rocksdb.shared;

import io.gokafka.api.record.InvalidBatchException;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.storage.CorruptLogException;
import io.gokafka.api.storage.SalvageListener;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeSet;

/** Reads every entry of a corrupt log that the index or the replay has found. Single use, and not thread-safe. */
final class LogSalvage {
    private final Places places;
    private final LogImage log;
    private final SalvageListener listener;
    private final List<Chunk> replayed = new ArrayList<>();
    private long index;
    private boolean goesOn = true;

    LogSalvage(Places places, LogImage log, Replay.Result replay, SalvageListener listener) {
        this.places = places;
        this.log = log;
        this.listener = listener;
        this.index = log.layout().firstIndex();
        for (int file = replay.from().file(); file < replay.nextFile(); file++) {
            replay.chunks().ofFile(file).stream()
                    .filter(chunk -> chunk.log() == log.number())
                    .forEach(replayed::add);
        }
    }

    void run() {
        Segment active = log.layout().active();
        log.layout().sealed().forEach(segment -> read(segment.number(), segment.nextIndex()));
        if (log.damage().isEmpty()) {
            read(active.number(), active.nextIndex());
        } else { // the layout ends at the lost frame, but the entries continue
            segments().tailSet(active.number()).forEach(segment -> read(segment, Long.MAX_VALUE));
        }
        skipTo(active.nextIndex());
    }

    private NavigableSet<Long> segments() {
        NavigableSet<Long> segments = new TreeSet<>();
        places.index().read(IndexDatabase::segments).stream()
                .filter(key -> key.log() == log.number())
                .forEach(key -> segments.add(key.segment()));
        replayed.forEach(chunk -> segments.add(chunk.segment()));
        return segments;
    }

    private void read(long segment, long endIndex) {
        while (goesOn && index < endIndex) {
            Chunk chunk = nextChunk(segment)
                    .filter(next -> next.start().index() < endIndex)
                    .orElse(null);
            if (chunk == null) {
                return;
            }
            skipTo(chunk.start().index());
            Chunk.Mark mark = chunk.start();
            for (int row = 0; goesOn && row < chunk.count() && index < endIndex; row++) {
                mark = chunk.after(mark, row);
                if (mark.index() > index) {
                    readRow(chunk, row, mark.offset());
                    index = mark.index();
                }
            }
        }
    }

    private Optional<Chunk> nextChunk(long segment) {
        return places
                .index()
                .read(database -> database.chunks(log.number(), segment, Chunk.Measure.INDEX, index, 1))
                .stream()
                .findFirst()
                .or(() -> replayed.stream()
                        .filter(chunk ->
                                chunk.segment() == segment && chunk.end().index() > index)
                        .findFirst());
    }

    private void skipTo(long next) {
        if (goesOn && next > index) {
            listener.gap("no file contains entries " + index + " to " + (next - 1));
            index = next;
        }
    }

    private void readRow(Chunk chunk, int row, long nextOffset) {
        try {
            ByteBuffer bytes = ByteBuffer.allocate(chunk.size(row));
            places.files().read(chunk.file(), chunk.position(row), bytes);
            RecordBatch batch = RecordBatch.at(bytes);
            if (!batch.crcMatches() || batch.nextOffset() != nextOffset) {
                throw new InvalidBatchException("the batch does not match what was written");
            }
            goesOn = listener.entry(OptionalLong.of(index), batch);
        } catch (CorruptLogException | InvalidBatchException e) {
            listener.gap("cannot read entry " + index + ": " + e.getMessage());
        }
    }
}
