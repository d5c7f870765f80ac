package io.gokafka.storage.file;

import io.gokafka.api.storage.CorruptLogException;
import io.gokafka.api.storage.LogSlice;
import io.gokafka.api.storage.StorageException;
import io.gokafka.common.storage.ReadBuffer;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.SelectableChannel;
import java.nio.channels.WritableByteChannel;
import java.util.ArrayList;
import java.util.List;

/** Byte ranges in one or more consecutive segments. Their files stay open until the slice is closed. */
final class FileSlice implements LogSlice {
    private static final int PROBE = 64 << 10;

    private record Part(Segment segment, long from, int size) {}

    private final LogState state;
    private final List<Part> parts = new ArrayList<>(1);
    private int size;
    private boolean closed;

    /** Creates an empty slice of a log, which may change while the slice is open. */
    FileSlice(LogState state) {
        this.state = state;
    }

    /** Adds the bytes of a segment between two positions. */
    void add(Segment segment, long from, long to) throws IOException {
        if (to > from) {
            segment.hold();
            Part part = new Part(segment, from, Math.toIntExact(to - from));
            parts.add(part);
            size += part.size();
        }
    }

    @Override
    public int size() {
        return size;
    }

    @Override
    public long transferTo(long position, long count, WritableByteChannel target) throws IOException {
        checkOpen();
        long skipped = 0;
        long sent = 0;
        for (Part part : parts) {
            long within = position + sent - skipped;
            if (within < part.size() && sent < count) {
                long wanted = Math.min(count - sent, part.size() - within);
                long taken = isOfSystem(target)
                        ? transfer(part, within, wanted, target)
                        : copy(part, within, wanted, target);
                sent += taken;
                if (taken < wanted) {
                    break;
                }
            }
            skipped += part.size();
        }
        return sent;
    }

    private long transfer(Part part, long within, long count, WritableByteChannel target) throws IOException {
        Segment segment = part.segment();
        long from = part.from() + within;
        try {
            return segment.reading().useOnce(channel -> {
                long sent = channel.transferTo(from, count, target);
                if (sent == 0 && channel.size() < from + count) {
                    throw missing(
                            segment, new Segment.GoneException(segment.path() + " ends before byte " + (from + count)));
                }
                return sent;
            });
        } catch (IOException e) {
            if (ReadFaults.isOfDisk(e)) {
                probe(segment, from, count);
            }
            throw e;
        }
    }

    /**
     * A failed transfer does not reveal whether the file or the target failed, but a plain read does. Reading the start of the range is
     * enough, because a transfer that had sent any bytes would have returned their count instead of failing.
     */
    private static void probe(Segment segment, long from, long count) throws IOException {
        segment.read(ByteBuffer.allocate((int) Math.min(count, PROBE)), from);
    }

    /** Whether the operating system can transfer file data directly to this channel (zero-copy). */
    private static boolean isOfSystem(WritableByteChannel target) {
        return target instanceof SelectableChannel || target instanceof FileChannel;
    }

    /** Copies through a buffer. For other channels, such as TLS, the JDK's own fallback would copy only 8 KiB at a time. */
    private long copy(Part part, long within, long count, WritableByteChannel target) throws IOException {
        try (ReadBuffer buffer = ReadBuffer.take()) {
            long sent = 0;
            while (sent < count) {
                ByteBuffer bytes = buffer.upTo(count - sent);
                read(part, within + sent, bytes.duplicate());
                sent += target.write(bytes);
                if (bytes.hasRemaining()) {
                    break;
                }
            }
            return sent;
        }
    }

    private void read(Part part, long within, ByteBuffer into) throws IOException {
        try {
            part.segment().read(into, part.from() + within);
        } catch (Segment.GoneException e) {
            throw missing(part.segment(), e);
        }
    }

    @Override
    public ByteBuffer toBuffer() {
        ByteBuffer bytes = ByteBuffer.allocate(size);
        read(0, bytes);
        return bytes.flip();
    }

    @Override
    public void read(int position, ByteBuffer into) {
        checkOpen();
        int within = position;
        for (Part part : parts) {
            int count = Math.min(into.remaining(), part.size() - within);
            if (count > 0) {
                try {
                    read(part, within, into.slice(into.position(), count));
                } catch (IOException e) {
                    throw new StorageException("cannot read " + part.segment().path(), e);
                }
                into.position(into.position() + count);
            }
            within = Math.max(0, within - part.size());
        }
    }

    /** Missing bytes mean corruption if the segment is still part of the log, because then the log did not truncate or delete it itself. */
    private StorageException missing(Segment segment, Segment.GoneException cut) {
        return state.view().segments().contains(segment)
                ? new CorruptLogException(String.valueOf(cut.getMessage()))
                : cut;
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
            parts.forEach(part -> part.segment().reading().release());
        }
    }
}
