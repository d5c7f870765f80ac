package io.gokafka.consensus.jgroups;

import io.gokafka.api.BrokerId;
import io.gokafka.api.consensus.GroupSpec;
import io.gokafka.consensus.stack.MainChannel;
import io.gokafka.consensus.stack.SubView;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import org.jgroups.Address;
import org.jgroups.Event;
import org.jgroups.Message;
import org.jgroups.stack.Protocol;
import org.jspecify.annotations.Nullable;

/** A group's fork of the broker's channel. {@link SubView} below it hides fenced brokers and former addresses. */
final class ForkNetwork extends Protocol implements Network {
    private final String group;
    private final SubView subView;
    private final Executor sends;
    private volatile @Nullable LibraryReplica replica;
    private @Nullable MainChannel channel;
    private boolean closed;

    /** @param sends hands messages to the channel in order */
    ForkNetwork(BrokerId self, GroupSpec spec, Executor sends) {
        this.sends = sends;
        group = spec.id().value();
        subView = new SubView(self, spec.initialVoters());
    }

    synchronized void connect(MainChannel main, LibraryReplica receiver) {
        if (closed) {
            return;
        }
        replica = receiver;
        try {
            main.fork(group, subView, this);
            channel = main;
        } catch (Exception e) {
            receiver.fail(e);
        }
    }

    synchronized void disconnect() {
        closed = true;
        if (channel != null) {
            channel.forget(group);
            channel = null;
        }
    }

    @Override
    public Set<BrokerId> reachable() {
        return subView.reachable();
    }

    @Override
    public Optional<Address> addressOf(BrokerId broker) {
        return subView.addressOf(broker);
    }

    /** Bypasses JGroups' retransmission, which would buffer every entry for a stalled broker. {@link Followers} resends from the log. */
    @Override
    public void send(Message message) {
        message.clearFlag(Message.Flag.OOB).setFlag(Message.Flag.NO_RELIABILITY, Message.Flag.NO_FC);
        sends.execute(() -> down_prot.down(message));
    }

    @Override
    public @Nullable Object up(Message message) {
        subView.senderOf(message)
                .ifPresent(sender -> Objects.requireNonNull(replica).received(sender, message));
        return null;
    }

    @Override
    public @Nullable Object up(Event event) {
        if (event.getType() == Event.VIEW_CHANGE) {
            Objects.requireNonNull(replica).viewChanged();
        }
        return null;
    }
}
