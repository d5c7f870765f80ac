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
 * Admits a connection's large messages a few at a time. HTTP/2 would interleave them, so that they could fill the memory before any is
 * complete. A call starts with a small flow control window, and gets one for its whole message when its turn comes.
 *
 * <p><b>Threading.</b> Confined to the connection's event loop.
 */
final class LargeCalls extends Http2FrameListenerDecorator {
    /** How much a call may send without waiting. */
    static final int FIRST_WINDOW = 16 << 10;

    /** The window of {@code ProduceStream}, whose messages arrive sequentially. */
    private static final int STREAM_WINDOW = 4 << 20;

    /** Large enough that waiting calls never exhaust it. {@link ReceiveBudget} limits the memory. */
    private static final int CONNECTION_WINDOW = 1 << 30;

    /** The flag and length that precede each message. */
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

        /** gRPC would reopen the window for every byte it receives, so a waiting call's bytes are held here. */
        final ByteArrayOutputStream held = new ByteArrayOutputStream(0);

        /** The message size including its prefix; 0 until the prefix has arrived. */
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

    /** A frame may end in the middle of the prefix. Oversized messages are left for gRPC to reject. */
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

    /**
     * Keeps the admitted messages within the maximum size of one message, which {@link ReceiveBudget} always lets a connection complete.
     */
    private void admit() {
        while (!waiting.isEmpty()
                && (admittedBytes == 0 || admittedBytes + waiting.getFirst().bytes <= maxMessageBytes / 4)) {
            Call call = waiting.removeFirst();
            admittedBytes += call.bytes;
            try {
                openWindow(
                        call.stream,
                        2 * call.bytes); // Netty sends a window update only once half of the window is used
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
