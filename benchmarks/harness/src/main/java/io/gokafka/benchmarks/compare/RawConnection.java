package io.gokafka.benchmarks.compare;

import io.gokafka.common.tls.TlsChannel;
import java.io.EOFException;
import java.io.IOException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;

/** A connection that speaks just enough of Kafka's protocol to cost almost nothing. For one thread. */
public final class RawConnection implements AutoCloseable {
    private final ByteChannel channel;
    private ByteBuffer answer = ByteBuffer.allocateDirect(64 << 10);

    public RawConnection(Led led) throws IOException {
        SocketChannel socket = SocketChannel.open(led.broker()).setOption(StandardSocketOptions.TCP_NODELAY, true);
        if (led.tls().isPresent()) {
            TlsChannel tls = new TlsChannel(
                    socket,
                    led.tls()
                            .get()
                            .createSslEngine(
                                    led.broker().getHostString(), led.broker().getPort()));
            tls.handshake();
            channel = tls;
        } else {
            channel = socket;
        }
    }

    /** A whole request, with its size and a header of version 1 without a client id. */
    public static ByteBuffer request(int key, int version, int maxBytes, Consumer<ByteBuffer> body) {
        ByteBuffer request = ByteBuffer.allocate(maxBytes + 512);
        body.accept(request.putInt(0)
                .putShort((short) key)
                .putShort((short) version)
                .putInt(1)
                .putShort((short) 0));
        return request.putInt(0, request.position() - Integer.BYTES).flip();
    }

    /** Begins an array of one topic. */
    static void putTopic(ByteBuffer out, String topic, int partitions) {
        byte[] name = topic.getBytes(StandardCharsets.UTF_8);
        out.putInt(1).putShort((short) name.length).put(name).putInt(partitions);
    }

    /** Reads the beginning of an array of one topic, and returns the number of its partitions. */
    static int skipTopic(ByteBuffer in) {
        int topics = in.getInt();
        if (topics != 1) {
            throw new IllegalStateException("an answer has " + topics + " topics");
        }
        int length = in.getShort();
        return in.position(in.position() + length).getInt();
    }

    public void send(ByteBuffer request) throws IOException {
        for (ByteBuffer left = request.duplicate(); left.hasRemaining(); ) {
            channel.write(left);
        }
    }

    /** The next answer, after its header; valid until the next call. */
    public ByteBuffer receive() throws IOException {
        int size = read(Integer.BYTES).getInt();
        return read(size).position(Integer.BYTES);
    }

    private ByteBuffer read(int size) throws IOException {
        answer = (size > answer.capacity() ? ByteBuffer.allocateDirect(size + size / 4) : answer)
                .clear()
                .limit(size);
        while (answer.hasRemaining()) {
            if (channel.read(answer) < 0) {
                throw new EOFException("the broker has closed the connection");
            }
        }
        return answer.flip();
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
