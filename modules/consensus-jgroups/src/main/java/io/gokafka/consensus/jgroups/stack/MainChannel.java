package io.gokafka.consensus.jgroups.stack;

import io.gokafka.api.BrokerId;
import io.gokafka.api.HostPort;
import io.gokafka.api.consensus.ConsensusContext;
import io.gokafka.api.consensus.ConsensusException;
import io.gokafka.consensus.jgroups.JGroupsSettings;
import io.gokafka.raft.replica.ElectionRate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jgroups.Address;
import org.jgroups.JChannel;
import org.jgroups.Receiver;
import org.jgroups.View;
import org.jgroups.stack.Protocol;
import org.jspecify.annotations.Nullable;

/**
 * A broker's one JGroups channel: TCP on the replication address and nothing else, an explicit list of peers, no multicast,
 * no diagnostics port. A peer is taken for dead when its connection is closed and it does not answer any more, or when it was
 * silent for a while.
 *
 * <p><b>Threading.</b> Safe for use by several threads.
 */
public final class MainChannel implements AutoCloseable {
    private final JChannel channel;
    private final QuietTcp transport;
    private final GroupForks forks;
    private final AddressBook addresses;
    private final PeerDiscovery discovery;
    private final BrokerId self;
    private final CompletableFuture<Void> joined = new CompletableFuture<>();
    private final Map<String, SubView> subViews = new ConcurrentHashMap<>();
    private volatile Set<BrokerId> reachable;
    private volatile Consumer<Set<BrokerId>> listener = r -> {};

    /** Orders new views and changes of {@link #fenced}. */
    private final ReentrantLock viewLock = new ReentrantLock();

    private Set<UUID> fenced = Set.of();
    private @Nullable View latest;

    /** The latest view, as {@link #admit} leaves it. */
    private volatile @Nullable View admitted;

    private MainChannel(
            BrokerId self,
            Optional<UUID> directory,
            HostPort bind,
            Optional<HostPort> advertised,
            JGroupsSettings settings,
            Resolver resolver)
            throws Exception {
        this.self = self;
        reachable = Set.of(self);
        QuietLogs.apply();
        RpcHeader.register();
        transport = BrokerStack.transport(bind, settings);
        OwnAddress own = new OwnAddress(
                transport.getBindAddr(),
                advertised.filter(address -> !address.equals(bind)),
                resolver,
                System::nanoTime,
                transport::tell);
        addresses = new AddressBook(own, resolver, System::nanoTime, MainChannel::startLookUp);
        discovery = new PeerDiscovery(self, addresses, transport);
        channel = new JChannel(BrokerStack.protocols(transport, discovery, settings));
        forks = channel.getProtocolStack().findProtocol(GroupForks.class);
        channel.setName(self.value());
        channel.addAddressGenerator(
                () -> directory.map(id -> RaftIds.newAddress(self, id)).orElseGet(() -> RaftIds.newAddress(self)));
        channel.setReceiver(new Views());
    }

    /**
     * Binds the address and begins to join the peers.
     *
     * @throws Exception when the address cannot be bound
     */
    public static MainChannel open(ConsensusContext context, JGroupsSettings settings) throws Exception {
        Optional<HostPort> advertised = Optional.ofNullable(context.peers().get(context.self()));
        MainChannel main = new MainChannel(
                context.self(), context.directory(), context.bindAddress(), advertised, settings, Resolver.SYSTEM);
        return begin(main, context.clusterId(), context.peers());
    }

    /** As above, for a broker that cannot be fenced. */
    public static MainChannel open(
            String clusterId, BrokerId self, HostPort bind, Map<BrokerId, HostPort> peers, JGroupsSettings settings)
            throws Exception {
        return open(clusterId, self, bind, peers, settings, Resolver.SYSTEM);
    }

    /** As above, with another way to look names up. */
    static MainChannel open(
            String clusterId,
            BrokerId self,
            HostPort bind,
            Map<BrokerId, HostPort> peers,
            JGroupsSettings settings,
            Resolver resolver)
            throws Exception {
        Optional<HostPort> advertised = Optional.ofNullable(peers.get(self));
        return begin(new MainChannel(self, Optional.empty(), bind, advertised, settings, resolver), clusterId, peers);
    }

    /**
     * Opens the channel for a plugin's start.
     *
     * @throws ConsensusException when the address cannot be bound
     */
    public static MainChannel start(ConsensusContext context, JGroupsSettings settings) {
        try {
            return open(context, settings);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ConsensusException.Refused("interrupted while the replication address was being bound", e);
        } catch (Exception e) {
            throw new ConsensusException.Refused(
                    "cannot listen for other brokers on " + context.bindAddress() + ": " + rootMessage(e), e);
        }
    }

    private static String rootMessage(Throwable failure) {
        Throwable root = failure;
        while (root.getCause() != null) {
            root = root.getCause();
        }
        return String.valueOf(root.getMessage());
    }

    private static MainChannel begin(MainChannel main, String clusterId, Map<BrokerId, HostPort> peers)
            throws Exception {
        main.peers(peers);
        Thread.ofVirtual().name("consensus-join").start(() -> main.connect(clusterId));
        CountDownLatch bound = main.discovery.bound();
        while (!bound.await(5, TimeUnit.MILLISECONDS)) {
            if (main.joined.isCompletedExceptionally()) {
                main.channel.close();
                Throwable cause = main.joined.exceptionNow();
                throw cause instanceof Exception e ? e : new IllegalStateException(cause);
            }
        }
        return main;
    }

    /** A name server that does not answer blocks for many seconds, and a virtual thread would hold its carrier. */
    private static void startLookUp(Runnable lookUp) {
        Thread.ofPlatform().daemon().name("resolve-names").start(lookUp);
    }

    private void connect(String clusterId) {
        try {
            addresses.lookUpFirst();
            channel.connect(clusterId);
            joined.complete(null);
        } catch (Throwable e) {
            joined.completeExceptionally(e);
        }
    }

    /** Completes when this broker is in a view, be it alone. */
    public CompletableFuture<Void> joined() {
        return joined;
    }

    /** Replaces the peers. */
    public void peers(Map<BrokerId, HostPort> peers) {
        Map<BrokerId, HostPort> others = new HashMap<>(peers);
        others.remove(self);
        addresses.peers(others);
    }

    /** Hides the brokers that run on these data directories from all groups. */
    public void fence(Set<UUID> directories) {
        viewLock.lock();
        try {
            fenced = Set.copyOf(directories);
            View before = admitted;
            View all = latest;
            if (before != null && all != null && !admit(all).getMembers().equals(before.getMembers())) {
                show(admit(all), SubView::replace);
            }
        } finally {
            viewLock.unlock();
        }
    }

    /** Drops all messages to and from other brokers, or ends that. */
    public void isolate(boolean isIsolated) {
        transport.isolate(isIsolated);
    }

    /** A view without fenced members, and with one process for each broker. */
    private View admit(View view) {
        Map<BrokerId, Address> processes = new HashMap<>();
        for (Address member : view.getMembersRaw()) {
            if (member.equals(channel.getAddress()) || !RaftIds.runsOnAny(member, fenced)) {
                RaftIds.brokerOf(member).ifPresent(broker -> processes.merge(broker, member, this::chooseProcess));
            }
        }
        List<Address> members =
                view.getMembers().stream().filter(processes::containsValue).toList();
        return members.size() == view.size() ? view : new View(view.getViewId(), members);
    }

    /** A second process never displaces a living one. A process whose socket address a later process has is dead. */
    private Address chooseProcess(Address earlier, Address later) {
        if (earlier.equals(channel.getAddress()) || later.equals(channel.getAddress())) {
            return channel.getAddress();
        }
        View before = admitted;
        boolean laterCounts = before != null && before.containsMember(later);
        return laterCounts || transport.haveSameSocketAddress(earlier, later) ? later : earlier;
    }

    private void show(View view, BiConsumer<SubView, View> telling) {
        admitted = view;
        subViews.values().forEach(subView -> telling.accept(subView, view));
        Set<BrokerId> now = new HashSet<>(Set.of(self));
        for (Address address : view.getMembersRaw()) {
            RaftIds.brokerOf(address).ifPresent(now::add);
        }
        if (!now.equals(reachable)) {
            reachable = Set.copyOf(now);
            listener.accept(reachable);
        }
    }

    /** The brokers that are reachable now. */
    public Set<BrokerId> reachable() {
        return reachable;
    }

    /** Which messages a broker understands, see {@link RaftIds#WIRE_VERSION}; empty when it is out of reach. */
    public OptionalInt wireVersionOf(BrokerId broker) {
        OptionalInt version = OptionalInt.empty();
        View view = admitted;
        if (view != null) {
            for (Address address : view.getMembersRaw()) {
                if (RaftIds.brokerOf(address).filter(broker::equals).isPresent()) {
                    version = RaftIds.wireVersionOf(address);
                }
            }
        }
        return version;
    }

    /** Sets who is told when that changes. */
    public void onReachableChange(Consumer<Set<BrokerId>> listener) {
        this.listener = listener;
    }

    /** Is shared by the groups, which count their elections, and the transport, which lets their messages share packets. */
    public ElectionRate electionRate() {
        return transport.electionRate();
    }

    /**
     * Connects a group's protocols on top of this channel, once it has {@linkplain #joined joined}.
     *
     * @param subView the group's lowest protocol; it is told of each view, until it is forgotten
     * @param others the group's other protocols, from bottom to top
     */
    public void fork(String group, SubView subView, Protocol... others) throws Exception {
        List<Protocol> protocols = new ArrayList<>(Arrays.asList(others));
        protocols.addFirst(subView);
        forks.add(group, protocols);
        subViews.put(group, subView); // before the view is asked for: a later one comes to it by this
        View now = admitted;
        if (now != null) {
            subView.offer(now);
        }
    }

    /** Disconnects a group. */
    public void forget(String group) {
        subViews.remove(group);
        forks.remove(group);
    }

    @Override
    public void close() {
        channel.close();
    }

    private final class Views implements Receiver {
        @Override
        public void viewAccepted(View view) {
            viewLock.lock();
            try {
                latest = view;
                show(admit(view), SubView::offer);
            } finally {
                viewLock.unlock();
            }
        }
    }
}
