package io.gokafka.transport.grpc;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Frames of HTTP/2 (RFC 9113) on a socket, for what no gRPC client would send. One thread may write while another reads. */
record RawHttp2(Socket socket) {
    static final int DATA = 0;
    static final int HEADERS = 1;
    static final int RST_STREAM = 3;
    static final int PING = 6;
    static final int CONTINUATION = 9;
    static final int END_STREAM = 1;
    static final int END_HEADERS = 4;

    private static final int SETTINGS = 4;
    private static final int UNKNOWN = 99;
    private static final int ACK = 1;
    private static final int FRAME_BYTES = 16 << 10;

    /** Sends the preface, and accepts the server's settings unseen. */
    static RawHttp2 greet(Socket socket) throws IOException {
        socket.setSoTimeout(15_000);
        socket.getOutputStream().write("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(US_ASCII));
        RawHttp2 connection = new RawHttp2(socket);
        connection.send(SETTINGS, 0, 0, new byte[0]);
        connection.send(SETTINGS, ACK, 0, new byte[0]);
        return connection;
    }

    void send(int type, int flags, int stream, byte[] payload) throws IOException {
        ByteBuffer frame = ByteBuffer.allocate(9 + payload.length);
        frame.putInt(payload.length << 8 | type)
                .put((byte) flags)
                .putInt(stream)
                .put(payload);
        socket.getOutputStream().write(frame.array());
    }

    /** Opens a call of {@code Produce}. */
    void call(int stream) throws IOException {
        List<String> words = new ArrayList<>(List.of(":method", "POST", ":scheme", "http", ":authority", "test"));
        words.addAll(List.of(":path", "/gokafka.v1.Log/Produce", "content-type", "application/grpc", "te", "trailers"));
        ByteArrayOutputStream block = new ByteArrayOutputStream();
        for (int i = 0; i < words.size(); i++) {
            if (i % 2 == 0) {
                block.write(0); // a literal that is not indexed (RFC 7541)
            }
            block.write(words.get(i).length());
            block.writeBytes(words.get(i).getBytes(US_ASCII));
        }
        send(HEADERS, END_HEADERS, stream, block.toByteArray());
    }

    /** Sends a gRPC message without its last {@code missing} bytes, and leaves the stream open. */
    void message(int stream, byte[] message, int missing) throws IOException {
        ByteBuffer all = ByteBuffer.allocate(5 + message.length);
        all.put((byte) 0).putInt(message.length).put(message);
        int end = all.capacity() - missing;
        for (int at = 0; at < end; at += FRAME_BYTES) {
            send(DATA, 0, stream, Arrays.copyOfRange(all.array(), at, Math.min(end, at + FRAME_BYTES)));
        }
    }

    /** Sends 32 KiB in frames of an unknown type, which a server has to ignore. */
    void padding() throws IOException {
        send(UNKNOWN, 0, 0, new byte[FRAME_BYTES]);
        send(UNKNOWN, 0, 0, new byte[FRAME_BYTES]);
    }

    /** Reads until a frame of a type comes, and returns its stream. */
    int await(int type) throws IOException {
        DataInputStream in = new DataInputStream(socket.getInputStream());
        while (true) {
            int lengthAndType = in.readInt();
            in.skipNBytes(1);
            int stream = in.readInt();
            in.skipNBytes(lengthAndType >>> 8);
            if ((lengthAndType & 0xff) == type) {
                return stream;
            }
        }
    }
}
