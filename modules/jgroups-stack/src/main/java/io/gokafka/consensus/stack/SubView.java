package io.gokafka.consensus.stack;

import io.gokafka.api.BrokerId;
import io.gokafka.raft.rules.GroupView;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.jgroups.Address;
import org.jgroups.Event;
import org.jgroups.Message;
import org.jgroups.View;
import org.jgroups.conf.ClassConfigurator;
import org.jgroups.stack.Protocol;
import org.jspecify.annotations.Nullable;

/**
 * Narrows the broker's view to a group's replicas, in the group's order of preference, and sends the group's broadcasts only to them. The
 * group therefore counts majorities among its own replicas, not among all brokers.
 *
 * <p>{@link MainChannel} delivers the views. A group that connects during a view change may receive two views out of order, so a view that
 * is not newer than the last one is ignored.
 *
 * <p><b>Threading.</b> Safe for use by several threads; views are passed up under a lock, in order.
 */
public final class SubView extends Protocol {
    private static final short PROTOCOL_ID = 1_520;

    static {
        ClassConfigurator.addProtocol(PROTOCOL_ID, SubView.class);
    }

    private final BrokerId self;
    private volatile Map<BrokerId, Address> reachable = Map.of();
    private volatile List<Address> members = List.of();
    private List<BrokerId> replicas;
    private @Nullable View mainView;

    /** Creates the view for one replica of a group. The preferred leader comes first in {@code replicas}. */
    public SubView(BrokerId self, List<BrokerId> replicas) {
        this.self = self;
        this.replicas = List.copyOf(replicas);
    }

    /** Replaces the replicas and, if the list has changed, passes a new view up the stack. */
    public synchronized void replicas(List<BrokerId> replicas) {
        if (!this.replicas.equals(replicas)) {
            this.replicas = List.copyOf(replicas);
            View view = mainView;
            if (view != null) {
                passUp(view);
            }
        }
    }

    /** The brokers that can be reached, replicas or not. */
    public Set<BrokerId> reachable() {
        return reachable.keySet();
    }

    /** A broker's current address, whether or not it is a replica; empty if it is unreachable. */
    public Optional<Address> addressOf(BrokerId broker) {
        return Optional.ofNullable(reachable.get(broker));
    }

    /** A broker's wire version (see {@link RaftIds#WIRE_VERSION}); empty if it is unreachable. */
    public OptionalInt wireVersionOf(BrokerId broker) {
        return RaftIds.wireVersionOf(reachable.get(broker));
    }

    /** The broker that sent a message; empty if the source is not the current address of a reachable broker. */
    public Optional<BrokerId> senderOf(Message message) {
        // A search among the few brokers is quicker than reading the name in the address.
        for (Map.Entry<BrokerId, Address> member : reachable.entrySet()) {
            if (member.getValue().equals(message.getSrc())) {
                return Optional.of(member.getKey());
            }
        }
        return Optional.empty();
    }

    @Override
    public @Nullable Object down(Message message) {
        if (message.getDest() != null) {
            return down_prot.down(message);
        }
        for (Address member : members) {
            if (!member.equals(local_addr)) {
                down_prot.down(message.copy(true, true).setDest(member));
            }
        }
        return null;
    }

    /** Accepts a view of the broker's channel, unless it is stale. */
    synchronized void offer(View view) {
        if (mainView != null && view.getViewId().compareToIDs(mainView.getViewId()) <= 0) {
            return;
        }

        mainView = view;
        Map<BrokerId, Address> found = new HashMap<>();
        for (Address address : view.getMembersRaw()) {
            RaftIds.brokerOf(address).ifPresent(b -> found.put(b, address));
        }
        if (local_addr != null) {
            found.put(self, local_addr);
        }
        reachable = Map.copyOf(found);
        passUp(view);
    }

    private void passUp(View view) {
        Map<BrokerId, Address> now = reachable;
        List<Address> inReach = new ArrayList<>();
        GroupView.members(replicas, self, now::containsKey)
                .forEach(m -> inReach.add(Objects.requireNonNull(now.get(m))));
        members = List.copyOf(inReach);
        up_prot.up(new Event(Event.VIEW_CHANGE, new View(view.getViewId(), inReach)));
    }
}
