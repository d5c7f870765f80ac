package io.gokafka.transport.kafka.server;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.nio.channels.ReadableByteChannel;
import java.util.List;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.Test;

/** A request that is still on its way must not hold up the round of the requests before it. */
class FrameReaderTest {

    private static final int LIMIT = 1 << 20;

    /** Whether a request counts as arrived behind an earlier request, when some of its last bytes are missing. */
    private static boolean hasArrived(ApiKeys key, int size, int missing, int maxBytes) throws Exception {
        ByteBuffer sent = ByteBuffer.allocate(2 * (Integer.BYTES + size));
        sent.putInt(size)
                .putShort(ApiKeys.API_VERSIONS.id)
                .position(Integer.BYTES + size)
                .putInt(size)
                .putShort(key.id);
        sent.position(0).limit(sent.capacity() - missing);
        FrameReader reader = new FrameReader(
                new Arrived(sent),
                new FrameLimits(KafkaApis.of(List.of()), LIMIT),
                new RequestMemory(64 * LIMIT, () -> 0),
                new Progress(() -> 0),
                () -> {});
        assertNotNull(reader.next());
        return reader.hasWholeProduce(maxBytes, sent::remaining);
    }

    @Test
    void onlyAWholeRequestHasArrived() throws Exception {
        for (int size : List.of(100, 3_000, 15_000)) {
            assertTrue(hasArrived(ApiKeys.PRODUCE, size, 0, LIMIT));
            for (int missing : List.of(1, size, size + Integer.BYTES)) {
                assertFalse(hasArrived(ApiKeys.PRODUCE, size, missing, LIMIT));
            }
        }
    }

    @Test
    void otherRequestsAndTooLargeRequestsBeginAnotherRound() throws Exception {
        assertFalse(hasArrived(ApiKeys.FETCH, 100, 0, LIMIT));
        assertFalse(hasArrived(ApiKeys.PRODUCE, 100, 0, 99));
    }

    private record Arrived(ByteBuffer bytes) implements ReadableByteChannel {
        @Override
        public int read(ByteBuffer into) {
            assertTrue(bytes.hasRemaining(), "this read would wait");
            int count = Math.min(bytes.remaining(), into.remaining());
            into.put(bytes.slice(bytes.position(), count));
            bytes.position(bytes.position() + count);
            return count;
        }

        @Override
        public boolean isOpen() {
            return true;
        }

        @Override
        public void close() {}
    }
}
