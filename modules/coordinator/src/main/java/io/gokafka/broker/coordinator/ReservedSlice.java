package io.gokafka.broker.coordinator;

import io.gokafka.api.storage.LogSlice;
import io.gokafka.common.memory.Reservation;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;

/** A slice of on-heap batches that holds their memory reservation until it is closed. */
record ReservedSlice(LogSlice bytes, Reservation memory) implements LogSlice {
    @Override
    public int size() {
        return bytes.size();
    }

    @Override
    public long transferTo(long position, long count, WritableByteChannel target) throws IOException {
        return bytes.transferTo(position, count, target);
    }

    @Override
    public ByteBuffer toBuffer() {
        return bytes.toBuffer();
    }

    @Override
    public void close() {
        memory.close();
    }
}
