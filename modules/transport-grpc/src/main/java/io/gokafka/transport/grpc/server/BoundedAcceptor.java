package io.gokafka.transport.grpc.server;

import io.gokafka.api.security.AddressLimit;
import io.netty.channel.Channel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/** A listening socket that closes what goes beyond a number of connections, before anything is read from it. */
final class BoundedAcceptor extends NioServerSocketChannel {
    private static final System.Logger LOG = System.getLogger(BoundedAcceptor.class.getName());

    private static final int PAUSE_MILLIS = 100;

    private final int limit;
    private final AddressLimit byAddress;
    private final Supplier<ProtocolSwitch> first;
    private final AtomicInteger open = new AtomicInteger();
    private boolean full; // says so once each time; only the accepting thread looks at it
    private boolean failed; // the same

    /** An acceptor that puts a handler into each connection before any other. */
    BoundedAcceptor(int limit, AddressLimit byAddress, Supplier<ProtocolSwitch> first) {
        this.byAddress = byAddress;
        this.limit = limit;
        this.first = first;
    }

    @Override
    protected int doReadMessages(List<Object> accepted) throws Exception {
        int before = accepted.size();
        int result = accept(accepted);
        for (int i = accepted.size() - 1; i >= before; i--) {
            Channel connection = (Channel) accepted.get(i);
            Optional<Runnable> counted =
                    open.get() < limit && connection.remoteAddress() instanceof InetSocketAddress from
                            ? byAddress.admit(from.getAddress())
                            : Optional.empty();
            if (counted.isPresent()) {
                open.incrementAndGet();
                full = false;
                connection.closeFuture().addListener(_ -> {
                    open.decrementAndGet();
                    counted.get().run();
                });
                connection.pipeline().addLast(first.get());
            } else {
                accepted.remove(i);
                refuse(connection);
            }
        }
        return result;
    }

    /** Netty itself would log a stack trace each second while the process has no file descriptors left. */
    private int accept(List<Object> accepted) throws Exception {
        try {
            int result = super.doReadMessages(accepted);
            failed = false;
            return result;
        } catch (IOException e) {
            if (!isOpen()) {
                throw e;
            }
            if (!failed) {
                failed = true;
                LOG.log(
                        System.Logger.Level.WARNING,
                        "connections cannot be accepted for the moment: {0}",
                        e.toString());
            }
            config().setAutoRead(false);
            var _ = eventLoop().schedule(() -> config().setAutoRead(true), PAUSE_MILLIS, TimeUnit.MILLISECONDS);
            return 0;
        }
    }

    private void refuse(Channel connection) {
        connection.unsafe().closeForcibly();
        if (!full && open.get() >= limit) {
            full = true;
            LOG.log(
                    System.Logger.Level.WARNING,
                    "connections are refused: there are {0}, see grpc-max-connections",
                    limit);
        }
    }
}
