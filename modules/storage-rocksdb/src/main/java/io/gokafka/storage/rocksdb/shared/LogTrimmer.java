package io.gokafka.storage.rocksdb.shared;

import io.gokafka.api.storage.support.LogChecks;

/** Takes entries away from a log, by one durable frame each time. The bytes stay until the {@link Reclaimer} frees them. For the one thread that changes the log. */
record LogTrimmer(OpenLog log, LogReader reader) {
    void truncateSuffix(long fromIndex) {
        var _ = log.change(view -> new LogChecks(log.id(), view.bounds()).truncates(fromIndex)
                && commit(truncated(view.image().layout(), fromIndex), true));
    }

    private LogLayout truncated(LogLayout layout, long fromIndex) {
        long from = reader.walkFrom(fromIndex, EntryWalk::before).index();
        if (from == layout.firstIndex()) {
            return empty(from, layout.startOffset(), layout.terms().previousTerm(), layout.compactedIndex());
        }
        return layout.truncated(
                reader.walkFrom(from - 1, LogTrimmer::upToHere), log.writer().newNumber());
    }

    /** The walk's segment, cut after the walk's entry. */
    private static Segment upToHere(EntryWalk walk) {
        Segment whole = walk.segment();
        Chunk.Mark end = walk.after();
        long size = whole.size();
        while (!walk.isLastOfSegment() && walk.next()) {
            size -= walk.size();
        }
        return new Segment(
                whole.number(), whole.firstIndex(), whole.baseOffset(), end.index(), end.offset(), size, end.time());
    }

    void dropPrefix(long firstIndex) {
        var _ = log.change(view -> {
            if (!new LogChecks(log.id(), view.bounds()).drops(firstIndex)) {
                return false;
            }
            LogLayout shorter = dropped(view.image().layout(), firstIndex);
            var _ = log.sync(view); // the new bounds say that the dropped entries are durable
            return shorter.firstIndex() > view.bounds().firstIndex() && commit(shorter, false);
        });
    }

    /** Retention drops whole segments, which takes no look-up. So damaged entries can be dropped too. */
    private LogLayout dropped(LogLayout layout, long firstIndex) {
        if (firstIndex > layout.lastIndex()) {
            return empty(
                    firstIndex, layout.active().nextOffset(), layout.terms().lastTerm(), layout.compactedIndex());
        }
        Segment segment = layout.segment(layout.first(each -> each.nextIndex() > firstIndex));
        if (segment.firstIndex() == firstIndex) {
            return layout.startingAt(firstIndex, segment.baseOffset());
        }
        Chunk.Mark start = reader.walkFrom(firstIndex, EntryWalk::before);
        return layout.startingAt(start.index(), start.offset());
    }

    void reset(long firstIndex, long startOffset, long previousTerm) {
        var _ = log.change(_ -> commit(empty(firstIndex, startOffset, previousTerm, 0), true));
    }

    private LogLayout empty(long firstIndex, long startOffset, long previousTerm, long compactedIndex) {
        return LogLayout.empty(
                Segment.empty(log.writer().newNumber(), firstIndex, startOffset), previousTerm, compactedIndex);
    }

    private boolean commit(LogLayout shorter, boolean truncates) {
        var _ = log.writer().change(log.stored(), shorter, truncates);
        return log.sync(log.stored().view()).isPresent();
    }
}
