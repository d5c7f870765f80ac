package io.gokafka.api.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;

/** Lets a slice send its bytes into a buffer. */
record SliceCopy(ByteBuffer buffer) implements WritableByteChannel {
    static void fill(LogSlice slice, int position, ByteBuffer into) {
        SliceCopy target = new SliceCopy(into);
        try {
            for (long at = position; into.hasRemaining(); ) {
                long sent = slice.transferTo(at, into.remaining(), target);
                if (sent <= 0) {
                    throw new CorruptLogException("a slice of " + slice.size() + " bytes ends after " + at);
                }
                at += sent;
            }
        } catch (IOException e) {
            throw new StorageException("cannot read byte " + position + " of a slice", e);
        }
    }

    @Override
    public int write(ByteBuffer bytes) {
        int count = bytes.remaining();
        buffer.put(bytes);
        return count;
    }

    @Override
    public boolean isOpen() {
        return true;
    }

    @Override
    public void close() {
        // there is nothing to release
    }
}
