package io.gokafka.storage.rocksdb.shared;

import io.gokafka.api.storage.CorruptLogException;
import io.gokafka.api.storage.EntryPosition;
import io.gokafka.api.storage.LogSlice;
import io.gokafka.api.storage.PartitionLog;
import io.gokafka.api.storage.support.LogChecks;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Finds and reads the entries of one log. Thread-safe. */
final class LogReader {
    /** A read that spans at least this many extents means that the reader is lagging. */
    private static final int FAR_BEHIND_EXTENTS = 128;

    /** From this many entries up, looking them up a second time costs more than read-ahead saves. */
    private static final int MANY_ENTRIES = 1024;

    /** Bounds the memory used by queued read-ahead requests. */
    private static final int MAX_WAITING_EXTENTS = 8192;

    private final Supplier<LogImage> log;
    private final Places places;
    private final ReadAhead.Window window = new ReadAhead.Window();

    /** @param log supplies the log's current state, or throws if it is closed */
    LogReader(Supplier<LogImage> log, Places places) {
        this.log = log;
        this.places = places;
    }

    /** See {@link PartitionLog#read}. */
    LogSlice read(long offset, long limitOffset, int maxBytes) {
        return consistently(image -> {
            checks(image).readFrom(offset);
            return offset >= Math.min(limitOffset, image.layout().active().nextOffset())
                    ? LogSlice.EMPTY
                    : slice(
                            image,
                            EntryWalk.atOffset(places, image, offset),
                            entry -> entry.takesOffsets() && entry.after().offset() <= limitOffset,
                            maxBytes);
        });
    }

    /** See {@link PartitionLog#readEntries}. */
    LogSlice readEntries(long fromIndex, long toIndex, int maxBytes) {
        return consistently(image -> {
            checks(image).readEntriesFrom(fromIndex);
            return fromIndex > Math.min(toIndex, image.layout().lastIndex())
                    ? LogSlice.EMPTY
                    : slice(
                            image,
                            EntryWalk.atIndex(places, image, fromIndex),
                            entry -> entry.before().index() <= toIndex,
                            maxBytes);
        });
    }

    private static LogChecks checks(LogImage image) {
        return new LogChecks(image.id(), image.layout().bounds(0));
    }

    private LogSlice slice(LogImage image, EntryWalk walk, Predicate<EntryWalk> wanted, int maxBytes) {
        long first = walk.before().index();
        Extents extents = walk.collect(wanted, maxBytes);
        if (extents.count() == 0 || places.tail().holds(Place.of(extents.file(0), extents.position(0)))) {
            return places.slice(extents);
        }
        if (walk.before().index() - first >= MANY_ENTRIES && extents.count() <= MAX_WAITING_EXTENTS) {
            places.readAhead().only(image.number(), extents);
        } else if (walk.usedDatabase()
                || extents.count() >= FAR_BEHIND_EXTENTS
                || places.tail().wasDirect(extents.file(0))) {
            places.readAhead()
                    .after(
                            window,
                            first,
                            walk.before().index(),
                            extents,
                            // The window may predate a truncation, and so extend past the log's end.
                            index -> EntryWalk.atIndex(
                                    places,
                                    image,
                                    Math.min(index, image.layout().lastIndex())));
        }
        return places.slice(extents);
    }

    Optional<EntryPosition> entryAtIndex(long index) {
        return consistently(image ->
                index < image.layout().firstIndex() || index > image.layout().lastIndex()
                        ? Optional.empty()
                        : Optional.of(EntryWalk.atIndex(places, image, index).entry()));
    }

    Optional<EntryPosition> entryAtOffset(long offset) {
        return consistently(image -> offset < image.layout().startOffset()
                        || offset >= image.layout().active().nextOffset()
                ? Optional.empty()
                : Optional.of(EntryWalk.atOffset(places, image, offset).entry()));
    }

    Optional<EntryPosition> entryAtTime(long timestamp) {
        return consistently(image -> {
            Optional<EntryPosition> found = Optional.empty();
            for (int i = 0; found.isEmpty() && i < image.layout().count(); i++) {
                Segment segment = image.layout().segment(i);
                if (!segment.isEmpty() && segment.highestTime() >= timestamp) {
                    found = searchTime(image, i, timestamp);
                }
            }
            return found;
        });
    }

    /** The index leads to a segment's first entry at or after a time. If that entry was dropped, the later entries are searched one by one. */
    private Optional<EntryPosition> searchTime(LogImage image, int position, long timestamp) {
        Segment segment = image.layout().segment(position);
        long first = Math.max(segment.firstIndex(), image.layout().firstIndex());
        if (timestamp >= 0
                && (first == segment.firstIndex()
                        || EntryWalk.atIndex(places, image, first).before().time() < timestamp)) {
            return Optional.of(new EntryWalk(places, image, position, Chunk.Measure.TIME, timestamp - 1).entry());
        }
        EntryWalk walk = EntryWalk.atIndex(places, image, first);
        while (!walk.takesOffsets() || walk.maxTimestamp() < timestamp) {
            if (walk.isLastOfSegment() || !walk.next()) {
                return Optional.empty();
            }
        }
        return Optional.of(walk.entry());
    }

    /** Runs a walk from an index that must be in the log and must not be dropped concurrently. */
    <T> T walkFrom(long index, Function<EntryWalk, T> walk) {
        return consistently(image -> walk.apply(EntryWalk.atIndex(places, image, index)));
    }

    /** The body of the snapshot's frame, with its checksum verified. */
    Optional<ByteBuffer> snapshot(long salt) {
        return consistently(image -> image.snapshot().map(frame -> {
            Extents extents = new Extents();
            extents.add(frame.file(), (int) Place.position(frame.place()), frame.size());
            try (LogSlice slice = places.slice(extents)) {
                ByteBuffer bytes = slice.toBuffer();
                ByteBuffer body = bytes.slice(FrameHeader.SIZE, frame.size() - FrameHeader.SIZE);
                return FrameHeader.decode(bytes, 0, salt, frame.place())
                        .filter(header -> header.matches(body))
                        .map(_ -> body)
                        .orElseThrow(() -> new CorruptLogException("the snapshot of log " + image.id()
                                + " is damaged at " + places.files().folder().describe(frame.place())));
            }
        }));
    }

    /** Retries a read that raced with space reclamation. A missing entry means corruption only if nothing was removed meanwhile. */
    private <T> T consistently(Function<LogImage, T> read) {
        while (true) {
            long removals = places.files().removals();
            LogImage image = log.get();
            try {
                return read.apply(image);
            } catch (MissingEntryException e) {
                if (places.files().removals() == removals) {
                    throw new CorruptLogException("log " + image.id() + " is damaged: " + e.getMessage());
                }
            }
        }
    }
}
