package io.gokafka.consensus.stack;

import io.gokafka.raft.replica.ElectionRate;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import org.jgroups.Address;
import org.jgroups.Message;
import org.jgroups.PhysicalAddress;
import org.jgroups.blocks.cs.BaseServer;
import org.jgroups.blocks.cs.Connection;
import org.jgroups.conf.ClassConfigurator;
import org.jgroups.protocols.FD_ALL3;
import org.jgroups.protocols.TCP;
import org.jgroups.stack.IpAddress;
import org.jgroups.util.MessageBatch;
import org.jspecify.annotations.Nullable;

/**
 * JGroups' TCP transport without the diagnostics socket. Each peer has its own queue, so that a slow one delays no other. Packets are
 * large, because a fragmented message costs the receiver an extra copy.
 */
final class QuietTcp extends TCP {
    private static final short ID_OF_TCP = ClassConfigurator.getProtocolId(TCP.class);
    private static final short ID_OF_FD = ClassConfigurator.getProtocolId(FD_ALL3.class);

    /** The address that JGroups' server announces on outgoing connections. JGroups sets it once, but a host name's address may change. */
    private static final VarHandle TOLD = toldByServers();

    private volatile boolean isIsolated;
    private volatile PeerEvents events = PeerEvents.NONE;
    private final Multicasts multicasts = new Multicasts((peer, packet) -> send(peer, packet, 0, packet.length));

    private final int maxBundle;
    private final PeerSockets sockets;
    private final PeerBundler peers = new PeerBundler(this::isConnected);

    /** @param maxBundle the maximum packet size in bytes, unless a single message is larger */
    QuietTcp(int maxBundle, PeerSockets sockets) {
        this.sockets = sockets;
        setSocketFactory(sockets);
        sockets.signs().onSign(sender -> {
            if (!isIsolated) {
                events.heard(sender);
            }
        });
        this.maxBundle = maxBundle;
        setId(ID_OF_TCP);
        setThreadFactory(new PeerThreads());
        message_processing_policy = null; // a name would win over the object
        msgProcessingPolicy(new DataFirst());
        bundler = peers;
    }

    private static VarHandle toldByServers() {
        try {
            return MethodHandles.privateLookupIn(BaseServer.class, MethodHandles.lookup())
                    .findVarHandle(BaseServer.class, "local_addr", Address.class);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(
                    "incompatible JGroups version: check where BaseServer stores its address", e);
        }
    }

    @Override
    public void init() throws Exception {
        diag_handler = createDiagnosticsHandler();
        diag_handler.setEnabled(false);
        super.init();

        peers.setMaxSize(maxBundle);
    }

    private boolean isConnected(Address process) {
        PhysicalAddress socket = logical_addr_cache.get(process);
        return socket != null && srv.connectionEstablishedTo(socket);
    }

    /** Advertises this address from now on instead of the bind address. Existing connections stay open. */
    synchronized void tell(IpAddress address) {
        setExternalAddr(address.getIpAddress());
        setExternalPort(address.getPort());
        if (srv != null) {
            TOLD.setVolatile(srv, address);
            fetchLocalAddresses();
        }
    }

    @Override
    public synchronized void start() throws Exception {
        super.start();
    }

    /**
     * A peer whose connection broke has {@code verify-timeout} to respond. A TLS handshake may take longer than that, so this broker
     * reconnects before it suspects the peer.
     */
    @Override
    public void connectionClosed(Connection broken) {
        if (!(broken.peerAddress() instanceof IpAddress peer) || srv.connectionEstablishedTo(peer)) {
            return; // another connection has replaced the closed one
        }
        if (sockets.connectsByTls()
                && !broken.isClosedGracefully()
                && processesAt(peer).stream().anyMatch(members::contains)) {
            PeerSockets.HANDSHAKE_THREADS.execute(() -> {
                reconnect(peer);

                doubt(broken);
            });
        } else {
            doubt(broken);
        }
    }

    private void doubt(Connection broken) {
        processesAt(broken.peerAddress()).forEach(events::connectionBroke);
        super.connectionClosed(broken);
    }

    /** The members of JGroups' view and the processes that get heartbeats. */
    private Set<Address> processes() {
        Set<Address> processes = new HashSet<>(events.watched());
        processes.addAll(members);
        return processes;
    }

    private List<Address> processesAt(Address socket) {
        return processes().stream()
                .filter(process -> socket.equals(logical_addr_cache.get(process)))
                .toList();
    }

    /** JGroups is about to close the earlier connection to that peer, perhaps on the one thread that accepts all peers. */
    @Override
    public void connectionEstablished(Connection next) {
        withConnection(next.peerAddress(), Disconnects::limitFarewell);
    }

    /** Runs while JGroups installs a view. A peer outside that view keeps its connection as long as it is sent heartbeats. */
    @Override
    public void retainAll(Collection<Address> inView) {
        srv.forAllConnections((peer, connection) -> {
            if (processesAt(peer).isEmpty()) {
                Disconnects.closeSoon(connection);
            }
        });
    }

    @Override
    protected void handleDisconnect() {
        srv.forAllConnections((_, connection) -> Disconnects.limitFarewell(connection));
        super.handleDisconnect();
    }

    /** Drops the connection to a silent process, unless a later process listens at the same address. */
    void disconnect(Address process) {
        PhysicalAddress socket = logical_addr_cache.get(process);
        if (socket != null && processesAt(socket).stream().allMatch(process::equals)) {
            withConnection(socket, Disconnects::abort);
        }
    }

    private void withConnection(Address socket, Consumer<Connection> action) {
        srv.forAllConnections((peer, connection) -> {
            if (peer.equals(socket)) {
                action.accept(connection);
            }
        });
    }

    /** JGroups treats any message as a heartbeat, so its own heartbeats are dropped unless some member does not get ours. */
    @Override
    public @Nullable Object down(Message message) {
        boolean isSpare = message.getDest() == null
                && message.getHeader(ID_OF_FD) != null
                && members.stream()
                        .allMatch(member ->
                                member.equals(local_addr) || events.watched().contains(member));
        return isSpare ? null : super.down(message);
    }

    @Override
    protected void sendUnicasts(List<PhysicalAddress> to, byte[] bytes, int offset, int length) {
        multicasts.send(to, Arrays.copyOfRange(bytes, offset, offset + length));
    }

    PeerEvents events() {
        return events;
    }

    void events(PeerEvents listener) {
        events = listener;
    }

    private void reconnect(IpAddress peer) {
        BaseServer server = srv;
        if (server == null || !server.running()) {
            return;
        }
        try {
            Connection connection = server.getConnection(peer);
            if (server.running()) {
                sockets.handshakes().allowFor(peer.getSocketAddress());
            } else {
                server.closeConnection(connection, false);
            }
        } catch (Exception e) {
            log.debug("Failed to reconnect to %s: %s", peer, e);
        }
    }

    /** Starts or stops dropping all messages to and from other brokers. JGroups' own protocol for this needs {@code java.desktop}. */
    void isolate(boolean now) {
        isIsolated = now;
    }

    @Override
    public void send(Address to, byte[] bytes, int offset, int length) throws Exception {
        if (!isIsolated) {
            super.send(to, bytes, offset, length);
        }
    }

    @Override
    public void passMessageUp(Message message, boolean matchesCluster, boolean multicast, boolean discardsOwn) {
        if (!isIsolated || Objects.equals(message.getSrc(), local_addr)) {
            heard(message.getSrc());
            super.passMessageUp(message, matchesCluster, multicast, discardsOwn);
        }
    }

    @Override
    public void passBatchUp(MessageBatch batch, boolean matchesCluster, boolean discardsOwn) {
        if (!isIsolated || Objects.equals(batch.sender(), local_addr)) {
            heard(batch.sender());
            super.passBatchUp(batch, matchesCluster, discardsOwn);
        }
    }

    private void heard(@Nullable Address sender) {
        if (sender != null) {
            sockets.signs().message(sender);
        }
    }

    boolean haveSameSocketAddress(Address one, Address other) {
        PhysicalAddress address = logical_addr_cache.get(one);
        return address != null && address.equals(logical_addr_cache.get(other));
    }

    boolean connectsByTls() {
        return sockets.connectsByTls();
    }

    PeerHandshakes handshakes() {
        return sockets.handshakes();
    }

    ElectionRate electionRate() {
        return peers.electionRate();
    }

    /** Drops the send queues of all destinations except known processes and the addresses that discovery is probing. */
    void retainAsked(Collection<PhysicalAddress> asked) {
        Set<Address> needed = processes();
        needed.addAll(asked);
        peers.retain(needed::contains);
    }
}
