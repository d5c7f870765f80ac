package io.gokafka.transport.grpc.server;

import io.gokafka.transport.grpc.proto.LogGrpc;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.Http2ConnectionAdapter;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameListenerDecorator;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2LocalFlowController;
import io.netty.handler.codec.http2.Http2Stream;
import io.netty.util.AsciiString;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.SequencedSet;

/**
 * Lets the large messages of one connection arrive a few at a time. HTTP/2 would interleave them, so that they fill the memory before any
 * is complete. A call begins with a small flow-control window, and gets the window for its whole message when its turn has come.
 *
 * <p>Threading: for the connection's event loop.
 */
final class LargeCalls extends Http2FrameListenerDecorator {
    /** What a call may send without waiting. */
    static final int FIRST_WINDOW = 16 << 10;

    /** For {@code ProduceStream}, whose messages come one after the other. */
    private static final int STREAM_WINDOW = 4 << 20;

    /** The waiting calls must never use the connection's window up. {@link ReceiveBudget} bounds the memory. */
    private static final int CONNECTION_WINDOW = 1 << 30;

    /** A flag and a length stand before each message. */
    private static final int PREFIX_BYTES = 5;

    private static final String PRODUCE_STREAM =
            "/" + LogGrpc.getProduceStreamMethod().getFullMethodName();

    private final ChannelHandlerContext context;
    private final Http2ConnectionHandler grpc;
    private final long maxMessageBytes;
    private final Map<Integer, Call> calls = new HashMap<>();
    private final SequencedSet<Call> waiting = new LinkedHashSet<>();
    private long admittedBytes;

    private static final class Call {
        final int stream;
        final ByteBuffer prefix = ByteBuffer.allocate(PREFIX_BYTES);

        /** gRPC would open the window for each byte that it gets, so a waiting call's bytes stay here. */
        final ByteArrayOutputStream held = new ByteArrayOutputStream(0);

        /** The message with its prefix; 0 until the prefix has come. */
        int bytes;

        int received;

        Call(int stream) {
            this.stream = stream;
        }
    }

    LargeCalls(ChannelHandlerContext context, long maxMessageBytes) {
        Http2ConnectionHandler handler = (Http2ConnectionHandler) context.handler();
        super(handler.decoder().frameListener());
        this.grpc = handler;
        this.context = context;
        this.maxMessageBytes = maxMessageBytes;
        handler.connection().addListener(new Http2ConnectionAdapter() {
            @Override
            public void onStreamClosed(Http2Stream stream) {
                end(stream.id());
            }
        });
    }

    @Override
    public void onHeadersRead(
            ChannelHandlerContext context,
            int stream,
            Http2Headers headers,
            int dependency,
            short weight,
            boolean isExclusive,
            int padding,
            boolean isLast)
            throws Http2Exception {
        openWindow(0, CONNECTION_WINDOW);
        if (AsciiString.contentEquals(headers.path(), PRODUCE_STREAM)) {
            openWindow(stream, STREAM_WINDOW);
        } else {
            calls.computeIfAbsent(stream, Call::new);
        }
        super.onHeadersRead(context, stream, headers, dependency, weight, isExclusive, padding, isLast);
    }

    @Override
    public int onDataRead(ChannelHandlerContext context, int stream, ByteBuf data, int padding, boolean isLast)
            throws Http2Exception {
        Call call = calls.get(stream);
        if (call != null) {
            if (call.bytes == 0) {
                readPrefix(call, data);
            }
            call.received += data.readableBytes();
            if (isLast || (call.bytes > 0 && call.received >= call.bytes)) {
                passOn(call);
                end(stream);
            } else if (waiting.contains(call)) {
                call.held.writeBytes(ByteBufUtil.getBytes(data));
                return padding;
            }
        }
        return super.onDataRead(context, stream, data, padding, isLast);
    }

    /** A frame may end within the prefix. gRPC refuses a message that is too large. */
    private void readPrefix(Call call, ByteBuf data) {
        call.prefix.put(data.nioBuffer(data.readerIndex(), Math.min(call.prefix.remaining(), data.readableBytes())));
        if (call.prefix.hasRemaining()) {
            return;
        }
        long length = Integer.toUnsignedLong(call.prefix.getInt(1));
        if (PREFIX_BYTES + length <= FIRST_WINDOW || length > maxMessageBytes) {
            calls.remove(call.stream);
            return;
        }
        call.bytes = (int) length + PREFIX_BYTES;
        waiting.add(call);
        admit();
    }

    private void end(int stream) {
        Call call = calls.remove(stream);
        if (call != null && call.bytes > 0) {
            admittedBytes -= waiting.remove(call) ? 0 : call.bytes;
            context.executor().execute(() -> {
                admit();
                grpc.flush(context);
            });
        }
    }

    /** The admitted messages together are as large as one message at most, which {@link ReceiveBudget} always lets a connection complete. */
    private void admit() {
        while (!waiting.isEmpty()
                && (admittedBytes == 0 || admittedBytes + waiting.getFirst().bytes <= maxMessageBytes / 4)) {
            Call call = waiting.removeFirst();
            admittedBytes += call.bytes;
            try {
                openWindow(
                        call.stream, 2 * call.bytes); // Netty announces a window only when half of the window is used
                passOn(call);
            } catch (Http2Exception e) {
                grpc.onError(context, false, e);
            }
        }
    }

    private void passOn(Call call) throws Http2Exception {
        if (call.held.size() > 0) {
            ByteBuf bytes = Unpooled.wrappedBuffer(call.held.toByteArray());
            call.held.reset();
            try {
                super.onDataRead(context, call.stream, bytes, 0, false);
            } finally {
                bytes.release();
            }
        }
    }

    private void openWindow(int id, int bytes) throws Http2Exception {
        Http2LocalFlowController windows = grpc.decoder().flowController();
        Http2Stream stream = grpc.connection().stream(id);
        if (stream != null && windows.initialWindowSize(stream) < bytes) {
            windows.incrementWindowSize(stream, bytes - windows.initialWindowSize(stream));
        }
    }
}
