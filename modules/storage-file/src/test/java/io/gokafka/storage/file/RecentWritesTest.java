package io.gokafka.storage.file;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RecentWritesTest {
    private static final int SIZE = RecentWrites.MAX_WRITE;

    private final RecentWrites recent = new RecentWrites();
    private final UnsyncedWrites segment = new UnsyncedWrites();

    private RecentWrites.Write begin(int size, int content) {
        RecentWrites.Write write = recent.begin(size).orElseThrow();
        byte[] bytes = new byte[size];
        Arrays.fill(bytes, (byte) content);
        write.bytes().put(bytes);
        return write;
    }

    private void write(long position, int size, int content) {
        RecentWrites.Write write = begin(size, content);
        segment.add(position, write);
        write.end();
    }

    @Test
    void consecutiveWritesFillAPieceAndEarlierWritesArePassedOver() {
        write(0, 5, 9);
        write(5, 2, 1);
        write(7, 1, 2);
        write(8, 1, 3);
        ByteBuffer piece = ByteBuffer.allocate(3);
        assertTrue(segment.take(5, piece));
        assertArrayEquals(new byte[] {1, 1, 2}, piece.array());
        assertTrue(segment.take(8, ByteBuffer.allocate(1)));
    }

    @Test
    void aPieceWithAWriteThatWentAnotherWayIsNotFilled() {
        write(0, 2, 1);
        write(4, 2, 2);
        assertFalse(segment.take(0, ByteBuffer.allocate(6)));
    }

    @Test
    void bytesThatWereWrittenOverAreNotHandedOut() {
        write(0, 10, 1);
        for (int i = 0; i < 100; i++) {
            begin(SIZE, 2).end();
        }
        assertFalse(segment.take(0, ByteBuffer.allocate(10)));
    }

    @Test
    void aWriteThatWaitsForTheDiskKeepsItsBytes() {
        RecentWrites.Write slow = begin(10, 1);
        for (int i = 0; i < 100; i++) {
            recent.begin(SIZE).ifPresent(other -> {
                other.bytes().put(new byte[SIZE]);
                other.end();
            });
        }
        assertEquals(1, slow.bytes().get(0));
        assertEquals(Optional.empty(), recent.begin(SIZE));
        slow.end();
        assertTrue(recent.begin(SIZE).isPresent());
    }
}
