package io.gokafka.consensus.stack;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.function.Consumer;
import org.jgroups.Address;
import org.jspecify.annotations.Nullable;

/**
 * Treats every received byte as a sign that the peer is alive, not only complete messages. Over a slow link, one large message can take
 * longer than the failure timeout. A link that drops large packets still goes silent, because TCP delivers nothing after the gap.
 *
 * <p>The bytes count for the process whose message was last read from the same connection. A socket address would not do, since a restarted
 * broker has the same one.
 *
 * <p><b>Threading.</b> Safe for use by several threads. JGroups reads each connection on a thread of its own, which identifies the
 * connection.
 */
final class SignsOfLife {
    @SuppressWarnings("ThreadLocalUsage") // a connection's thread ends with the stack that owns this
    private final ThreadLocal<@Nullable Address> speaker = new ThreadLocal<>();

    private volatile Consumer<Address> listener = _ -> {};

    void onSign(Consumer<Address> heard) {
        listener = heard;
    }

    /** Records a complete message, and attributes further bytes on this connection to its sender. */
    void message(Address sender) {
        speaker.set(sender);
        listener.accept(sender);
    }

    /** Watches a connection's input, after decryption. */
    InputStream watch(InputStream connection) {
        return new FilterInputStream(connection) {
            @Override
            public int read(byte[] bytes, int offset, int length) throws IOException {
                int count = in.read(bytes, offset, length);
                Address sender = speaker.get();
                if (count > 0 && sender != null) {
                    listener.accept(sender);
                }
                return count;
            }
        };
    }
}
