package io.gokafka.storage.rocksdb.shared;

import io.gokafka.api.storage.LogSlice;
import io.gokafka.api.storage.StorageException;
import io.gokafka.common.storage.ReadBuffer;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.SelectableChannel;
import java.nio.channels.WritableByteChannel;

/**
 * Batches in the shared log; their files are pinned until the slice is closed. Large extents in files are sent with zero-copy transfers.
 * Small ones are copied into a buffer, because a system call and a packet for each would cost more than the copy. So are those in the
 * {@link TailBuffer}, which a slow client must not hold up.
 *
 * <p>A slice has a fixed boundary between the files and that buffer, so repeated reads get each byte from the same source. The boundary moves
 * only when the buffer has evicted one of its bytes. The newest bytes never come from a direct file, because the next write drops their
 * block from the page cache.
 */
final class ExtentSlice implements LogSlice {
    private static final int MIN_TRANSFER_BYTES = 8 << 10;
    private static final int GATHER_BYTES = ReadBuffer.BYTES;

    /** Copying a gap of this size is cheaper than another system call. */
    static final int MAX_GAP = 2 << 10;

    private final SharedFiles files;
    private final LogTail tail;
    private final Extents extents;
    private final int[] pinned;

    /** The place from which bytes are read from the {@link TailBuffer}. */
    private long tailFrom;

    private Runnable onEviction = () -> {};
    private boolean closed;

    /** @throws MissingEntryException when a file is gone */
    ExtentSlice(SharedFiles files, LogTail tail, Extents extents) {
        this.files = files;
        this.tail = tail;
        this.extents = extents;
        this.tailFrom = tail.prepare(extents);
        this.pinned = extents.files();
        files.pin(pinned);
    }

    @Override
    public int size() {
        return extents.size();
    }

    @Override
    public long transferTo(long position, long count, WritableByteChannel target) throws IOException {
        checkOpen();
        boolean takesFiles = target instanceof SelectableChannel || target instanceof FileChannel;
        int from = (int) Math.min(position, size());
        int to = from + (int) Math.min(count, size() - from);
        int at = from;
        while (at < to) {
            int extent = extents.at(at);
            int wanted;
            long sent;
            if (takesFiles && isLargeAndInFile(extent)) {
                wanted = Math.min(to, extents.start(extent + 1)) - at;
                sent = files.transfer(extents.file(extent), positionOf(extent, at), wanted, target);
            } else {
                wanted = Math.min(to - at, GATHER_BYTES);
                wanted = takesFiles ? beforeTransfer(extent + 1, at + wanted) - at : wanted;
                sent = copy(at, wanted, target);
            }
            at += (int) sent;
            if (sent < wanted) {
                break;
            }
        }
        return (long) at - from;
    }

    private int copy(int from, int count, WritableByteChannel target) throws IOException {
        try (ReadBuffer buffer = ReadBuffer.take()) {
            ByteBuffer bytes = buffer.upTo(count);
            fill(from, bytes);
            return target.write(bytes);
        }
    }

    private boolean isLargeAndInFile(int extent) {
        return isLarge(extent) && Place.of(extents.file(extent), extents.endPosition(extent)) <= tailFrom;
    }

    private boolean isLarge(int extent) {
        return extents.size(extent) >= MIN_TRANSFER_BYTES;
    }

    /** Where the next extent for a zero-copy transfer begins, or the limit. */
    private int beforeTransfer(int first, int limit) {
        int extent = first;
        while (extents.start(extent) < limit && !isLargeAndInFile(extent)) {
            extent++;
        }
        return Math.min(limit, extents.start(extent));
    }

    private long positionOf(int extent, int offset) {
        return extents.position(extent) + offset - extents.start(extent);
    }

    @Override
    public ByteBuffer toBuffer() {
        checkOpen();
        ByteBuffer bytes = ByteBuffer.allocate(size());
        fill(0, bytes);
        return bytes;
    }

    @Override
    public void read(int position, ByteBuffer into) {
        checkOpen();
        fill(position, into.slice());
        into.position(into.limit());
    }

    /** Fills a buffer from 0 to its limit. Extents that lie close together take one read. */
    private void fill(int from, ByteBuffer into) {
        int to = from + into.limit();
        ByteBuffer span = null;
        for (int at = from; at < to; ) {
            int first = extents.at(at);
            int last = isLarge(first)
                    ? first
                    : Math.min(extents.lastNear(first, MAX_GAP, GATHER_BYTES), extents.at(to - 1));
            long start = positionOf(first, at);
            if (last == first) {
                int count = Math.min(to, extents.start(first + 1)) - at;
                read(extents.file(first), start, into.slice(at - from, count));
                at += count;
                continue;
            }
            int length = (int) (extents.endPosition(last) - start);
            span = span == null || span.capacity() < length ? ByteBuffer.allocate(length) : span;
            read(extents.file(first), start, span.slice(0, length));
            for (int extent = first; extent <= last; extent++) {
                int count = Math.min(to, extents.start(extent + 1)) - at;
                into.put(at - from, span, (int) (positionOf(extent, at) - start), count);
                at += count;
            }
        }
    }

    private void read(int file, long position, ByteBuffer into) {
        long place = Place.of(file, position);
        int count = into.remaining();
        int inFile = (int) Math.max(0, Math.min(place + count, tailFrom) - place);
        if (inFile < count && !tail.read(place + inFile, into.slice(inFile, count - inFile))) {
            tailFrom = Math.max(place + count, tail.newerHalf());
            tail.writeOut(Math.min(tailFrom, extents.lastPlace()));
            onEviction.run();
            inFile = count;
        }
        if (inFile > 0) {
            files.read(file, position, into.slice(0, inFile));
        }
    }

    @Override
    public void onEviction(Runnable check) {
        onEviction = check;
    }

    private void checkOpen() {
        if (closed) {
            throw new StorageException("the slice is closed");
        }
    }

    @Override
    public void close() {
        if (!closed) {
            closed = true;
            files.unpin(pinned);
        }
    }
}
