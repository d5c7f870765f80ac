package io.gokafka.storage.rocksdb.shared;

import io.gokafka.storage.rocksdb.common.Faults;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads a file frame by frame, resynchronizing at the next valid header after invalid bytes. Not thread-safe. */
final class FrameScanner implements AutoCloseable {
    private static final int WINDOW_BYTES = 256 << 10;
    private static final int PAGE = 4096;

    /** The next item in a file. */
    sealed interface Item {}

    /** A frame with valid checksums. Its body may be used only until the next item is read. */
    record Whole(long place, FrameHeader header, ByteBuffer body) implements Item {}

    /**
     * A range of bytes that is not an intact frame.
     *
     * @param to the place of the next frame, or the start of the next file if none follows
     * @param header present if the range is a single frame with a valid header and a corrupt body
     */
    record Gap(long from, long to, Optional<FrameHeader> header) implements Item {}

    private final int file;
    private final long salt;
    private final @Nullable FileChannel channel;
    private final long length;
    private ByteBuffer window = ByteBuffer.allocate(0);
    private long windowStart;
    private long position;
    private boolean hasEnded;
    private long lastUnreadable = -1;

    /** A missing file is one gap. */
    FrameScanner(LogFolder folder, long from, long salt) throws IOException {
        this.file = Place.file(from);
        this.position = Place.position(from);
        this.salt = salt;
        this.length = Disk.sizeOf(folder.file(file));
        this.channel = length < 0 ? null : FileChannel.open(folder.file(file));
    }

    /** Empty after the frame {@link FrameType#END}, and after the gap that reaches the end of the file. */
    Optional<Item> next() throws IOException {
        if (hasEnded) {
            return Optional.empty();
        }
        long from = position;
        FrameHeader header = headerAt(from)
                .filter(found -> from + found.frameSize() <= length)
                .orElse(null);
        if (header == null) {
            return Optional.of(skipToNextHeader());
        }
        position += header.frameSize();
        ByteBuffer body = bytes(from + FrameHeader.SIZE, header.length());
        if (!header.matches(body)) {
            return Optional.of(new Gap(Place.of(file, from), Place.of(file, position), Optional.of(header)));
        }
        hasEnded = header.type() == FrameType.END;
        return Optional.of(new Whole(Place.of(file, from), header, body));
    }

    /** Whether the file starts with an intact frame written with another salt and has none with ours. Call on a fresh scanner. */
    boolean isForeign() throws IOException {
        if (length < FrameHeader.SIZE || headerAt(0).isPresent()) {
            return false;
        }
        FrameHeader first =
                FrameHeader.decodeUnchecked(bytes(0, FrameHeader.SIZE), 0).orElse(null);
        return first != null
                && first.frameSize() <= length
                && first.matches(bytes(FrameHeader.SIZE, first.length()))
                && Place.file(skipToNextHeader().to()) != file;
    }

    /**
     * Whether the next frame was provably never completely written: it extends past the end of the file, or part of it is still {@link
     * Padding}. Corruption causes neither.
     */
    boolean isUnfinished() throws IOException {
        long end = position + headerAt(position).map(FrameHeader::frameSize).orElse((long) FrameHeader.SIZE);
        if (end > length) {
            return true;
        }
        long padding = Padding.word(salt);
        for (long at = Math.ceilDiv(position, Long.BYTES) * Long.BYTES; at + Long.BYTES <= end; at += Long.BYTES) {
            int within = load(at, Long.BYTES);
            if (window.getLong(within) == padding) {
                return true;
            }
        }
        return false;
    }

    /** Whether a page at or after {@code from} was unreadable. Such pages are treated as zeros. */
    boolean metUnreadable(long from) {
        return lastUnreadable >= Place.position(from);
    }

    private Gap skipToNextHeader() throws IOException {
        long from = Place.of(file, position);
        for (position++; position + FrameHeader.SIZE <= length; position++) {
            if (headerAt(position).isPresent()) {
                return new Gap(from, Place.of(file, position), Optional.empty());
            }
        }
        hasEnded = true;
        return new Gap(from, Place.startOf(file + 1), Optional.empty());
    }

    private Optional<FrameHeader> headerAt(long at) throws IOException {
        if (at + FrameHeader.SIZE > length) {
            return Optional.empty();
        }
        int within = load(at, FrameHeader.SIZE);
        return FrameHeader.decode(window, within, salt, Place.of(file, at));
    }

    private ByteBuffer bytes(long at, int count) throws IOException {
        int within = load(at, count);
        return window.slice(within, count);
    }

    /** Brings bytes into the window, and returns where they are in the window. */
    private int load(long at, int count) throws IOException {
        if (at < windowStart || at + count > windowStart + window.limit()) {
            int size = (int) Math.min(length - at, Math.max(count, WINDOW_BYTES));
            window = (size > window.capacity() ? ByteBuffer.allocate(size) : window)
                    .clear()
                    .limit(size);
            windowStart = at;
            if (!read(window, at)) {
                readPageByPage();
            }
        }
        return (int) (at - windowStart);
    }

    private void readPageByPage() throws IOException {
        for (int at = 0; at < window.limit(); ) {
            int count = (int) Math.min(window.limit() - at, PAGE - (windowStart + at) % PAGE);
            if (!read(window.slice(at, count), windowStart + at)) {
                window.put(at, new byte[count]);
                lastUnreadable = windowStart + at + count - 1;
            }
            at += count;
        }
    }

    private boolean read(ByteBuffer into, long at) throws IOException {
        try {
            return Disk.read(Objects.requireNonNull(channel), into, at) == into.remaining();
        } catch (IOException e) {
            if (Faults.isUnreadable(e)) {
                return false;
            }
            throw e;
        }
    }

    @Override
    public void close() {
        if (channel != null) {
            Disk.closeQuietly(channel);
        }
    }
}
