package io.gokafka.transport.kafka.server;

import io.gokafka.common.port.PortLimits;
import java.nio.ByteBuffer;
import java.util.List;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Readable;
import org.apache.kafka.common.protocol.types.RawTaggedField;

/**
 * Reads a request, and fails if it has too many parts or its decoded objects would use too much memory. A part is a list element or an
 * unknown tagged field.
 *
 * <p>Confined to one thread.
 */
final class BoundedReadable implements Readable {
    /** Estimated bytes for a field, or for a boxed number and its list slot, including a share of the enclosing object. */
    private static final int VALUE = 24;

    /** Estimated bytes for a string or array, excluding its contents. */
    private static final int ARRAY = 48;

    /** The minimum bytes used by a list element. */
    private static final int ELEMENT = 4;

    private final ByteBufferAccessor bytes;
    private final long allowed;
    private final int maxParts;
    private long left;
    private long parts;

    /** The last number read, interpreted as a list length. */
    private int length;

    /**
     * @param allowed the approximate memory limit for all objects
     */
    BoundedReadable(ByteBuffer bytes, long allowed) {
        this(bytes, allowed, PortLimits.PARTS);
    }

    BoundedReadable(ByteBuffer bytes, long allowed, int maxParts) {
        this.maxParts = maxParts;
        this.bytes = new ByteBufferAccessor(bytes);
        this.allowed = allowed;
        left = allowed;
    }

    private void take(long memory) {
        left -= memory;
        if (left < 0) {
            throw new BadRequestException("the request needs more than " + allowed
                    + " bytes of memory to decode: split it into smaller requests");
        }
    }

    private void count(int more) {
        parts += more;
        if (hasTooManyParts()) {
            throw new BadRequestException("the request contains more than " + maxParts
                    + " topics, partitions, groups or other elements: split it into smaller requests");
        }
    }

    boolean hasTooManyParts() {
        return parts > maxParts;
    }

    @Override
    public List<RawTaggedField> readUnknownTaggedField(List<RawTaggedField> unknowns, int tag, int size) {
        count(1);
        return Readable.super.readUnknownTaggedField(unknowns, tag, size);
    }

    @Override
    public byte readByte() {
        take(VALUE);
        return bytes.readByte();
    }

    @Override
    public short readShort() {
        take(VALUE);
        return bytes.readShort();
    }

    @Override
    public int readInt() {
        take(VALUE);
        length = bytes.readInt();
        return length;
    }

    @Override
    public long readLong() {
        take(VALUE);
        return bytes.readLong();
    }

    @Override
    public double readDouble() {
        take(VALUE);
        return bytes.readDouble();
    }

    @Override
    public int readUnsignedVarint() {
        take(VALUE);
        int value = bytes.readUnsignedVarint();
        length = value - 1; // 0 stands for null
        return value;
    }

    @Override
    public int readVarint() {
        take(VALUE);
        return bytes.readVarint();
    }

    @Override
    public long readVarlong() {
        take(VALUE);
        return bytes.readVarlong();
    }

    @Override
    public byte[] readArray(int size) {
        take((long) ARRAY + Math.max(0, size));
        return bytes.readArray(size);
    }

    /** Shares the request's buffer instead of copying. */
    @Override
    public ByteBuffer readByteBuffer(int size) {
        take(ARRAY);
        return bytes.readByteBuffer(size);
    }

    /** The generated classes call this right after reading a list's length, and reject a list that is longer than the result. */
    @Override
    public int remaining() {
        if (length > 0 && length <= bytes.remaining()) {
            count(length);
        }
        length = 0;
        return (int) Math.min(bytes.remaining(), left / ELEMENT);
    }

    @Override
    public Readable slice() {
        return bytes.slice();
    }
}
