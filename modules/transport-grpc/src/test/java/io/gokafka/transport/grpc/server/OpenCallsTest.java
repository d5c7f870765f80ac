package io.gokafka.transport.grpc.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class OpenCallsTest {
    private final OpenCalls calls = new OpenCalls("open calls", 100, Integer.MAX_VALUE);

    private long open(String connection, int count) {
        return IntStream.range(0, count).filter(_ -> calls.tryOpen(connection)).count();
    }

    @Test
    void oneConnectionCanFillTheLimitButNotLockOthersOut() {
        assertEquals(100, open("greedy", 1_000));
        assertEquals(OpenCalls.GUARANTEED, open("other", 1_000));
    }

    @Test
    void aClosedCallMakesRoomForOneMore() {
        assertEquals(100, open("greedy", 100));
        calls.closed("greedy");
        assertTrue(calls.tryOpen("greedy"));
        assertFalse(calls.tryOpen("greedy"));
    }
}
