package io.gokafka.storage.rocksdb.shared;

import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.storage.CorruptLogException;
import io.gokafka.api.storage.EntryFilter;
import io.gokafka.api.storage.LogSlice;
import io.gokafka.api.storage.OffsetOutOfRangeException;
import io.gokafka.common.storage.EntrySieve;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Compacts sealed segments into a {@link Draft}, then swaps it in atomically with a single frame. Used by one thread, which may run
 * concurrently with the log's writer.
 */
record LogRewriter(OpenLog log, LogReader reader, LogFolder folder) {
    /** The segments of a rewrite. */
    private record Part(long fromIndex, List<Segment> segments) {
        static Optional<Part> of(LogLayout layout, long fromIndex, long toIndex) {
            int first = layout.first(segment -> segment.nextIndex() > fromIndex);
            int last = layout.first(segment -> segment.nextIndex() > toIndex);
            boolean fits = first <= last
                    && last < layout.sealed().size()
                    && Math.max(layout.firstIndex(), layout.segment(first).firstIndex()) == fromIndex
                    && layout.segment(last).nextIndex() - 1 == toIndex;
            return fits ? Optional.of(new Part(fromIndex, layout.sealed().subList(first, last + 1))) : Optional.empty();
        }

        long toIndex() {
            return segments.getLast().nextIndex() - 1;
        }

        boolean isIn(LogLayout layout) {
            return of(layout, fromIndex, toIndex()).equals(Optional.of(this));
        }
    }

    boolean rewrite(long fromIndex, long toIndex, EntryFilter filter) {
        LogLayout layout = log.workingView().image().layout();
        Part part = Part.of(layout, fromIndex, toIndex)
                .orElseThrow(() -> new IllegalArgumentException("log " + log.id()
                        + " has no sealed segments from index " + fromIndex + " to index " + toIndex));
        try (Draft draft = new Draft(
                folder,
                log,
                fromIndex,
                Math.max(layout.startOffset(), part.segments().getFirst().baseOffset()))) {
            return copy(part, layout, filter, draft) && replace(part, draft.finish());
        }
    }

    /** Returns whether to adopt the draft: the source segments still exist, and the copy removed something or merged segments. */
    private boolean copy(Part part, LogLayout layout, EntryFilter filter, Draft draft) {
        EntrySieve<RuntimeException> sieve = new EntrySieve<>(filter, draft::put);
        boolean changed = part.segments().size() > 1;
        long index = part.fromIndex();
        long offset = Math.max(layout.startOffset(), part.segments().getFirst().baseOffset());
        while (index <= part.toIndex()) {
            Optional<ByteBuffer> bytes = read(part, index);
            if (bytes.isEmpty()) {
                return false;
            }
            for (RecordBatch batch : BatchCheck.verified(bytes.get(), offset, "log " + log.id())) {
                if (batch.leaderEpoch() != layout.terms().termAt(index)) {
                    throw new CorruptLogException(
                            "log " + log.id() + " is damaged: entry " + index + " has the wrong term");
                }
                index += batch.entries();
                offset = batch.nextOffset();
                changed |= sieve.take(batch);
            }
        }
        sieve.finish();
        return changed;
    }

    /** Empty if the source segments are no longer in the log. */
    private Optional<ByteBuffer> read(Part part, long index) {
        try (LogSlice slice = reader.readEntries(index, part.toIndex(), Run.MAX_BYTES)) {
            return part.isIn(log.image().layout()) ? Optional.of(slice.toBuffer()) : Optional.empty();
        } catch (OffsetOutOfRangeException _) {
            return Optional.empty();
        }
    }

    /** Fsyncs outside the log's lock, so that appends can continue. */
    private boolean replace(Part part, Segment written) {
        OptionalLong place = log.change(view -> {
            LogLayout layout = view.image().layout();
            if (!part.isIn(layout)) {
                return OptionalLong.empty();
            }
            int first = layout.sealed().indexOf(part.segments().getFirst());
            return OptionalLong.of(log.writer()
                    .change(log.stored(), layout.replaced(first, part.segments().size(), written), false));
        });
        place.ifPresent(log.writer()::sync);
        return place.isPresent();
    }

    void noteCompacted(long index) {
        log.writer().sync(log.change(view -> {
            if (index < 0 || index > view.bounds().lastIndex()) {
                throw new IllegalArgumentException("cannot compact log " + log.id() + " up to index " + index
                        + ": it ends at " + view.bounds().lastIndex());
            }
            return log.writer().change(log.stored(), view.image().layout().compactedTo(index), false);
        }));
    }
}
