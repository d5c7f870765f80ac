package io.gokafka.consensus.stack;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.util.function.Supplier;
import org.jgroups.Header;
import org.jgroups.conf.ClassConfigurator;

/**
 * Carries an encoded {@link io.gokafka.raft.message.RaftMessage}, or a note of the {@code jgroups-raft} plugin. Entries and snapshots go in
 * the message's payload.
 */
public final class RpcHeader extends Header {
    private static final short MAGIC_ID = 4_100;
    private static final int MAX_SIZE = 64 << 10;

    static {
        // JGroups' registry is not thread-safe, and another thread may be initializing SubView, which registers too.
        try {
            MethodHandles.lookup().ensureInitialized(SubView.class);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
        ClassConfigurator.add(MAGIC_ID, RpcHeader.class);
    }

    private byte[] encoded;

    /** For JGroups, which then calls {@link #readFrom}. */
    public RpcHeader() {
        this(new byte[0]);
    }

    /** Wraps encoded bytes without copying them. */
    public RpcHeader(byte[] encoded) {
        this.encoded = encoded;
    }

    /** Registers this class with JGroups. Must be called before the first message can arrive. */
    static void register() {
        // the static initializer does it
    }

    /** Runs code that adds to JGroups' registry of headers and protocols, which is not thread-safe, after this class has registered. */
    public static synchronized void register(Runnable registration) {
        registration.run();
    }

    /** The bytes, not copied. */
    public byte[] encoded() {
        return encoded;
    }

    @Override
    public short getMagicId() {
        return MAGIC_ID;
    }

    @Override
    public Supplier<? extends Header> create() {
        return RpcHeader::new;
    }

    @Override
    public int serializedSize() {
        return Integer.BYTES + encoded.length;
    }

    @Override
    public void writeTo(DataOutput out) throws IOException {
        out.writeInt(encoded.length);
        out.write(encoded);
    }

    @Override
    public void readFrom(DataInput in) throws IOException {
        int size = in.readInt();
        if (size < 0 || size > MAX_SIZE) {
            throw new IOException("invalid header size: " + size + " bytes");
        }
        encoded = new byte[size];
        in.readFully(encoded);
    }
}
