package io.gokafka.transport.grpc.server;

import io.gokafka.api.HostPort;
import io.gokafka.api.config.ConfigKey;
import io.gokafka.api.config.Settings;
import io.gokafka.api.security.Security;
import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The same broker's listener for Kafka's clients, to which it passes on those that came to the port of gRPC. They soon need it no more: the
 * first answer names the right ports.
 *
 * <p>Safe for use by several threads.
 */
final class KafkaListener {
    private static final System.Logger LOG = System.getLogger(KafkaListener.class.getName());

    private static final int CONNECT_MILLIS = 2000;

    /** As the broker and its Kafka transport declare them. */
    private static final ConfigKey<List<String>> TRANSPORTS = ConfigKey.list("transports", "grpc,kafka", "");

    private static final ConfigKey<String> SECURITY = ConfigKey.text("kafka-security", "PLAINTEXT", "");
    private static final ConfigKey<HostPort> ADDRESS = ConfigKey.address("kafka-addr", "127.0.0.1:29092", "");

    private final HostPort here;
    private final Optional<HostPort> kafka;
    private final int limit;
    private final AtomicInteger open = new AtomicInteger();
    private final AtomicBoolean told = new AtomicBoolean();

    private KafkaListener(HostPort here, Optional<HostPort> kafka, int limit) {
        this.here = here;
        this.kafka = kafka;
        this.limit = limit;
    }

    /**
     * The one that these settings start, if any.
     *
     * @param here where gRPC listens
     * @param limit how many connections may be passed on at a time
     */
    static KafkaListener of(Settings settings, HostPort here, int limit, Security security) {
        // A client that is passed on seems to come from this machine, which must not count where rules and logins do.
        boolean isOpenToAll = !security.isRequired() && settings.get(SECURITY).equalsIgnoreCase("PLAINTEXT");
        HostPort address = settings.get(ADDRESS);
        boolean isKnown = settings.get(TRANSPORTS).contains("kafka") && address.port() != 0;
        return new KafkaListener(here, isKnown && isOpenToAll ? Optional.of(address) : Optional.empty(), limit);
    }

    /**
     * Serves a connection of Kafka's protocol, or closes it.
     *
     * @param first what was read of it; given away
     */
    void serve(Channel client, ByteBuf first) {
        if (kafka.isEmpty() || open.get() >= limit) {
            first.release();
            var _ = client.close();
            tell(
                    client,
                    "it is closed, as "
                            + (kafka.isEmpty()
                                    ? "there is no kafka-addr without security"
                                    : limit + " are passed on already"));
            return;
        }
        client.config().setAutoRead(false);
        open.incrementAndGet();
        client.closeFuture().addListener(_ -> open.decrementAndGet());
        ChannelFuture connected = new Bootstrap()
                .group(client.eventLoop())
                .channel(NioSocketChannel.class)
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_MILLIS)
                .option(ChannelOption.TCP_NODELAY, true)
                .option(ChannelOption.AUTO_READ, false)
                .handler(new Relay(client))
                .connect(reachable(kafka.get()));
        client.pipeline().addLast(new Relay(connected.channel()));
        connected.addListener(done -> {
            if (done.isSuccess()) {
                Relay.pass(first, client, connected.channel());
                connected.channel().read();
                tell(client, "it is passed on to kafka-addr " + kafka.get());
            } else {
                first.release();
                var _ = client.close();
                tell(client, "it is closed, as kafka-addr " + kafka.get() + " cannot be reached");
            }
        });
    }

    /** A listener on all addresses is also on this one. */
    private static InetSocketAddress reachable(HostPort address) {
        InetSocketAddress resolved = address.toSocketAddress();
        return resolved.getAddress() != null && resolved.getAddress().isAnyLocalAddress()
                ? new InetSocketAddress(InetAddress.getLoopbackAddress(), address.port())
                : resolved;
    }

    /** Once is enough for an operator to mend the configuration of clients. */
    private void tell(Channel client, String what) {
        if (told.compareAndSet(false, true)) {
            LOG.log(
                    System.Logger.Level.INFO,
                    "a Kafka client, {0}, has connected to grpc-addr {1}: {2}; Kafka clients are to use kafka-addr in"
                            + " bootstrap.servers",
                    client.remoteAddress(),
                    here,
                    what);
        }
    }
}
