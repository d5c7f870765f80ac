package io.gokafka.transport.grpc.server;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.Http2ConnectionAdapter;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameListenerDecorator;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2Stream;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.RejectedExecutionException;

/**
 * Counts a connection's HTTP/2 data frames against a {@link ReceiveBudget} before gRPC sees them.
 *
 * <p><b>Threading.</b> Any thread may call {@link #user}, {@link #resume} and {@link #resetCalls}. Everything else runs on the connection's
 * event loop.
 */
final class MessageCounter extends Http2FrameListenerDecorator implements ReceiveBudget.Connection {
    private static final System.Logger LOG = System.getLogger(MessageCounter.class.getName());

    /** gRPC creates a call while reading its headers, but does not expose the call's stream. */
    private static final ScopedValue<CallBytes> OPENING = ScopedValue.newInstance();

    private static final int SMALL_FRAME = 8 << 10;

    private final Http2ConnectionHandler grpc;
    private final ChannelHandlerContext context;
    private final GuardedConnection connection;
    private final ReceiveBudget budget;
    private final ReceiveBudget.Account account;

    /** Keyed by stream, oldest first. */
    private final SequencedMap<Integer, CallBytes> calls = new LinkedHashMap<>();

    private MessageCounter(ChannelHandlerContext context, GuardedConnection connection, ReceiveBudget budget) {
        Http2ConnectionHandler handler = (Http2ConnectionHandler) context.handler();
        super(new LargeCalls(context, budget.messageBytes()));
        grpc = handler;
        this.context = context;
        this.connection = connection;
        this.budget = budget;
        account = budget.open(this);
    }

    /** Starts counting on a connection, just after gRPC has joined its pipeline. */
    static void install(Channel channel, GuardedConnection connection, ReceiveBudget budget) {
        if (!channel.isActive()) {
            return;
        }
        MessageCounter counter = new MessageCounter(
                Objects.requireNonNull(channel.pipeline().context(Http2ConnectionHandler.class)), connection, budget);
        channel.closeFuture().addListener(_ -> counter.account.close());
        counter.grpc.decoder().frameListener(counter);
        counter.grpc.connection().addListener(new Http2ConnectionAdapter() {
            @Override
            public void onStreamClosed(Http2Stream stream) {
                Optional.ofNullable(counter.calls.remove(stream.id())).ifPresent(CallBytes::streamClosed);
            }
        });
    }

    /** The bytes of the call that this thread is creating. */
    static CallBytes opening() {
        return OPENING.get();
    }

    /** Netty's decoder passes all headers to this method, with or without a priority. */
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
        CallBytes call = calls.computeIfAbsent(stream, _ -> new CallBytes(account));
        var _ = ScopedValue.where(OPENING, call).call(() -> {
            super.onHeadersRead(context, stream, headers, dependency, weight, isExclusive, padding, isLast);
            return call;
        });
    }

    @Override
    public int onDataRead(ChannelHandlerContext context, int stream, ByteBuf data, int padding, boolean isLast)
            throws Http2Exception {
        CallBytes call = calls.get(stream);
        if (call != null) {
            call.received(data.readableBytes());
        }
        if (!needsCopy(data, isLast)) {
            return super.onDataRead(context, stream, data, padding, isLast);
        }
        ByteBuf copy =
                context.alloc().buffer(data.readableBytes()).writeBytes(data, data.readerIndex(), data.readableBytes());
        try {
            return super.onDataRead(context, stream, copy, padding, isLast);
        } finally {
            copy.release();
        }
    }

    /**
     * gRPC keeps a frame as a slice that pins the whole read buffer, the rest of which the budget does not count. So a frame is copied if
     * it is small and may be kept for long, or if the port holds many frames.
     */
    private boolean needsCopy(ByteBuf data, boolean isLast) {
        return (!isLast && data.readableBytes() < SMALL_FRAME) || budget.isFilling();
    }

    @Override
    public String user() {
        return connection.slot().user();
    }

    @Override
    public void pause() {
        connection.pause();
    }

    @Override
    public void resume() {
        onEventLoop(connection::resume);
    }

    @Override
    public void resetCalls(long bytes, String why) {
        onEventLoop(() -> resetNewest(bytes, why));
    }

    /** Clients retry a refused stream automatically, so that code is used only if nothing of the call was executed. */
    private void resetNewest(long bytes, String why) {
        long freed = 0;
        for (int stream : List.copyOf(calls.sequencedKeySet().reversed())) {
            CallBytes call = calls.get(stream);
            if (freed < bytes && call != null && call.held() > 0) {
                freed += call.held();
                Http2Error code = call.hasWholeMessage() ? Http2Error.CANCEL : Http2Error.REFUSED_STREAM;
                grpc.onError(context, false, Http2Exception.streamError(stream, code, "%s", why));
            }
        }
        if (freed > 0) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "Resetting calls from {0}: {1}",
                    connection.slot().remote(),
                    why);
        }
    }

    private void onEventLoop(Runnable task) {
        try {
            context.executor().execute(task);
        } catch (RejectedExecutionException _) {
            // The port is closed, and so is the connection.
        }
    }
}
