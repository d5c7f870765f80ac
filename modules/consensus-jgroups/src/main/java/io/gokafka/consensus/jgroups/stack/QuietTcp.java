package io.gokafka.consensus.jgroups.stack;

import io.gokafka.raft.replica.ElectionRate;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.Collection;
import java.util.Objects;
import org.jgroups.Address;
import org.jgroups.Message;
import org.jgroups.PhysicalAddress;
import org.jgroups.blocks.cs.BaseServer;
import org.jgroups.blocks.cs.Connection;
import org.jgroups.conf.ClassConfigurator;
import org.jgroups.protocols.TCP;
import org.jgroups.stack.IpAddress;
import org.jgroups.util.MessageBatch;

/**
 * TCP without the socket for diagnostics, with a sending thread for each peer, so that a slow one delays no other, and with large
 * packets: what is cut into fragments is copied once more by who receives it.
 */
final class QuietTcp extends TCP {
    private static final short ID_OF_TCP = ClassConfigurator.getProtocolId(TCP.class);

    /** What a server tells who it connects to. JGroups sets it once, but the address of a name may change. */
    private static final VarHandle TOLD = toldByServers();

    /** Messages that a sending thread takes from its queue at once. It keeps them, though sent, until it takes as many again. */
    private static final int TAKEN_AT_ONCE = 16;

    private volatile boolean isIsolated;
    private final int maxBundle;
    private final PeerSockets sockets;
    private final PeerBundler peers = new PeerBundler();

    /** @param maxBundle bytes of what is sent at once, at most, unless a single message is larger */
    QuietTcp(int maxBundle, PeerSockets sockets) {
        this.sockets = sockets;
        setSocketFactory(sockets);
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
            throw new IllegalStateException("JGroups has changed: see where BaseServer keeps its address", e);
        }
    }

    @Override
    public void init() throws Exception {
        diag_handler = createDiagnosticsHandler();
        diag_handler.setEnabled(false);
        super.init();
        peers.useSingleSenderThread(false);
        peers.setMaxSize(maxBundle);
        peers.removeQueueCapacity(TAKEN_AT_ONCE);
    }

    /** Tells peers this address from now on, instead of the one where this broker listens. Connections stay. */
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
     * JGroups suspects a member whose connection broke, and gives the member {@code verify-timeout} to answer. A TLS handshake may take
     * longer than that, so the new connection is made first.
     */
    @Override
    public void connectionClosed(Connection broken) {
        if (sockets.connectsByTls()
                && !broken.isClosedGracefully()
                && broken.peerAddress() instanceof IpAddress peer
                && isMember(peer)) {
            Thread.ofVirtual().name("peer-reconnect").start(() -> {
                reconnect(peer);
                super.connectionClosed(broken);
            });
        } else {
            super.connectionClosed(broken);
        }
    }

    private boolean isMember(IpAddress peer) {
        Address member = logical_addr_cache.getByValue(peer);
        return member != null && members.contains(member);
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
            log.debug("%s cannot be reached again: %s", peer, e);
        }
    }

    /** Drops all messages to and from other brokers, or ends that. JGroups' own protocol for that needs the desktop module. */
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
            super.passMessageUp(message, matchesCluster, multicast, discardsOwn);
        }
    }

    @Override
    public void passBatchUp(MessageBatch batch, boolean matchesCluster, boolean discardsOwn) {
        if (!isIsolated || Objects.equals(batch.sender(), local_addr)) {
            super.passBatchUp(batch, matchesCluster, discardsOwn);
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

    /** Gives up what is kept for sending to other addresses than these. */
    void retainAsked(Collection<PhysicalAddress> asked) {
        peers.retain(asked);
    }
}
