package io.gokafka.storage.file;

import io.gokafka.api.storage.EntryFilter;
import io.gokafka.api.storage.LogBounds;
import io.gokafka.api.storage.StorageException;
import io.gokafka.common.storage.EntrySieve;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;

/**
 * Compacts segments: replaces them with a single segment that holds the entries a filter keeps. The new segment is written and fsynced
 * alongside the old ones, without blocking readers, and replaces them when the manifest is written. A failure before that point does not
 * affect the log.
 *
 * <p>Confined to one thread, which need not be the one that modifies the log.
 */
final class LogRewriter {
    private final LogContext context;
    private final LogState state;
    private final LogChanges changes;
    private final LogReader reader;

    LogRewriter(LogContext context, LogState state, LogChanges changes, LogReader reader) {
        this.context = context;
        this.state = state;
        this.changes = changes;
        this.reader = reader;
    }

    boolean rewrite(long fromIndex, long toIndex, EntryFilter filter) {
        state.checkChangeable();
        LogView view = state.view();
        List<Segment> old = part(view, fromIndex, toIndex);
        Optional<Segment> written = write(view, fromIndex, old, filter);
        return written.isPresent() && take(fromIndex, old, written.get());
    }

    private boolean take(long fromIndex, List<Segment> old, Segment written) {
        AtomicBoolean begun = new AtomicBoolean();
        try {
            return changes.change(() -> {
                begun.set(true);
                return replace(fromIndex, old, written);
            });
        } catch (RuntimeException e) {
            if (!state.view().segments().contains(written)) {
                letGo(written, begun.get(), e);
            }
            throw e;
        }
    }

    /** Releases a new segment that did not become part of the log. */
    private void letGo(Segment written, boolean mayBeNamed, Exception because) {
        try {
            if (mayBeNamed) { // in a manifest that may have reached the disk
                changes.close(written);
            } else {
                discard(written);
            }
        } catch (IOException e) {
            because.addSuppressed(e);
        }
    }

    /**
     * Deletes a segment that no manifest lists, unless the log is closed. Reopening the log deletes it too, and may already have reused its
     * name.
     */
    private void discard(Segment written) throws IOException {
        boolean deleted = state.whileOpen(() -> {
            changes.delete(written);
            return true;
        });
        if (!deleted) {
            changes.close(written);
        }
    }

    void noteCompacted(long index) {
        changes.change(() -> {
            LogView view = state.view();
            if (index < 0 || index > view.bounds().lastIndex()) {
                throw new IllegalArgumentException("cannot compact log " + context.id() + " up to index " + index
                        + ": it ends at " + view.bounds().lastIndex());
            }
            LogView noted = view.compactedTo(index);
            changes.commit(noted);
            return state.publishLonger(noted);
        });
    }

    /** The segments that make up an index range. The active segment is never included. */
    private List<Segment> part(LogView view, long fromIndex, long toIndex) {
        int active = view.segments().size() - 1;
        int from = IntStream.range(0, active)
                .filter(i -> firstIndex(view, i) == fromIndex)
                .findFirst()
                .orElse(active);
        int to = IntStream.range(from, active)
                .filter(i -> view.endOf(i).index() - 1 == toIndex)
                .findFirst()
                .orElse(active);
        if (from == active || to == active) {
            throw new IllegalArgumentException(
                    "log " + context.id() + " has no sealed segments from index " + fromIndex + " to index " + toIndex);
        }
        return view.segments().subList(from, to + 1);
    }

    /** The first segment may start with entries that have been dropped. */
    private static long firstIndex(LogView view, int segment) {
        return segment == 0
                ? view.bounds().firstIndex()
                : view.segments().get(segment).baseIndex();
    }

    /** Writes the retained entries to a new segment; empty if nothing would change. */
    private Optional<Segment> write(LogView view, long fromIndex, List<Segment> old, EntryFilter filter) {
        ByteBuffer buffer = context.shared().buffers().take();
        try (FileSlice held = new FileSlice(state)) { // keeps the files readable, whatever happens to the segments
            for (Segment segment : old) {
                held.add(segment, 0, Math.min(1, segment.size()));
            }
            Place start = reader.place(view, fromIndex);
            Segment target = changes.newSegment(new Place(start.index(), start.offset(), 0));
            boolean kept = false;
            try {
                SparseIndex index = context.newIndex(target.start());
                SegmentWriter writer =
                        new SegmentWriter(target, index, old.getFirst().firstTime(), buffer);
                kept = copy(old, start, filter, writer);
                if (kept) {
                    writer.finish(context.indexes());
                }
                return kept ? Optional.of(target) : Optional.empty();
            } catch (IOException | RuntimeException e) {
                kept = false;
                throw e;
            } finally {
                if (!kept) {
                    discard(target);
                }
            }
        } catch (IOException e) {
            throw new StorageException("cannot compact log " + context.id() + " in " + context.directory(), e);
        } finally {
            context.shared().buffers().giveBack(buffer);
        }
    }

    /** Returns whether the result is worth keeping, because entries were removed or segments were merged. */
    private static boolean copy(List<Segment> old, Place start, EntryFilter filter, SegmentWriter writer)
            throws IOException {
        EntrySieve<IOException> sieve = new EntrySieve<>(filter, writer::put);
        boolean changed = old.size() > 1;
        Place from = start;
        for (Segment segment : old) {
            BatchReader batches = new BatchReader(segment, from, segment.size());
            while (batches.hasNext()) {
                changed |= sieve.take(batches.next());
            }
            Place end = batches.place();
            from = new Place(end.index(), end.offset(), 0);
        }
        sieve.finish();
        return changed;
    }

    /** Returns false if the old segments are no longer there to be replaced. */
    private boolean replace(long fromIndex, List<Segment> old, Segment written) throws IOException {
        LogView view = state.view();
        LogBounds bounds = view.bounds();
        if (bounds.firstIndex() > fromIndex || !view.segments().containsAll(old) || old.contains(view.active())) {
            changes.delete(written);
            return false;
        }
        LogView next = view.rewritten(old, written);
        changes.commit(next);
        state.publishLonger(next);
        for (Segment segment : old) {
            changes.delete(segment);
        }
        return true;
    }
}
