package io.gokafka.api.schema;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.nio.ByteBuffer;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

final class WireFormatTest {
    @Test
    void idFollowsAZeroByteInBigEndianOrder() {
        byte[] framed = WireFormat.frame(0x010203f4, new byte[] {7});

        assertArrayEquals(new byte[] {0, 1, 2, 3, (byte) 0xf4, 7}, framed);
        assertEquals(OptionalInt.of(0x010203f4), WireFormat.schemaId(framed));
        assertArrayEquals(new byte[] {7}, WireFormat.payload(framed));
    }

    @Test
    void bufferIsReadFromItsPositionWhichStays() {
        ByteBuffer buffer = ByteBuffer.wrap(new byte[] {9, 0, 0, 0, 0, 5}).position(1);

        assertEquals(OptionalInt.of(5), WireFormat.schemaId(buffer));
        assertEquals(1, buffer.position());
    }

    @Test
    void otherBytesHaveNoId() {
        for (byte[] bytes : new byte[][] {{}, {0, 0, 0, 1}, {1, 0, 0, 0, 1}, {0, -1, 0, 0, 1}}) {
            assertEquals(OptionalInt.empty(), WireFormat.schemaId(bytes));
            assertThrows(SchemaException.InvalidData.class, () -> WireFormat.payload(bytes));
        }
    }
}
