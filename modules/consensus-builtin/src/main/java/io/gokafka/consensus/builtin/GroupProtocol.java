package io.gokafka.consensus.builtin;

import io.gokafka.api.BrokerId;
import io.gokafka.consensus.stack.RaftIds;
import io.gokafka.consensus.stack.RpcHeader;
import io.gokafka.consensus.stack.SubView;
import io.gokafka.raft.builtin.EntryChunk;
import io.gokafka.raft.builtin.ViewDecision;
import io.gokafka.raft.message.MessageCodec;
import io.gokafka.raft.message.RaftMessage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import org.jgroups.Address;
import org.jgroups.BytesMessage;
import org.jgroups.EmptyMessage;
import org.jgroups.Event;
import org.jgroups.Message;
import org.jgroups.View;
import org.jgroups.stack.Protocol;
import org.jspecify.annotations.Nullable;

/**
 * The top of a group's stack for {@code consensus=jgroups}: sends and receives the replica's messages, and reacts to view changes. Messages
 * bypass JGroups' retransmission and flow control, because Raft resends what is lost and the replica limits what is in flight.
 *
 * <p><b>Threading.</b> {@link #send} is for any thread. JGroups' threads only hand messages and views over. {@link #onView} is for the
 * group's own thread.
 */
public final class GroupProtocol extends Protocol {
    /** The header ID in every message. Released brokers use the ID of JGroups-raft's {@code RAFT}, so it must not change. */
    static final short ID = 521;

    private final GroupPort port;
    private final SubView subView;
    private final Executor sends;
    private volatile @Nullable Address leader;
    private @Nullable View view;

    /**
     * Creates the protocol for one replica.
     *
     * @param sends hands messages to the channel in order
     */
    public GroupProtocol(GroupPort port, SubView subView, Executor sends) {
        this.sends = sends;
        this.port = port;
        this.subView = subView;
        setId(ID);
    }

    /** Sends a message, or drops it if the receiver is unreachable. */
    public void send(BrokerId to, RaftMessage rpc, byte[] payload, int offset, int length) {
        send(to, rpc, length == 0 ? new EmptyMessage() : new BytesMessage(null, payload, offset, length));
    }

    /** Sends a message with a chunk's batches as its payload. Only a single-part chunk may be larger than {@code max-message}. */
    public void send(BrokerId to, RaftMessage rpc, EntryChunk entries) {
        if (entries.parts().size() == 1) {
            ByteBuffer only = entries.parts().getFirst();
            send(to, rpc, only.array(), only.arrayOffset() + only.position(), only.remaining());
        } else {
            send(to, rpc, new ChunkMessage(entries));
        }
    }

    private void send(BrokerId to, RaftMessage rpc, Message message) {
        Optional<Address> address = subView.addressOf(to);
        if (address.isPresent()) {
            message.setDest(address.get());
            message.putHeader(id, new RpcHeader(MessageCodec.encode(rpc)));
            message.setFlag(Message.Flag.NO_RELIABILITY, Message.Flag.NO_FC);
            sends.execute(() -> down_prot.down(message));
        }
    }

    /** Records the leader's address, so that {@link #onView} notices when that process leaves, even if its broker has already restarted. */
    public void leaderIs(Optional<BrokerId> broker) {
        leader = broker.flatMap(subView::addressOf).orElse(null);
    }

    /** Decides whether a view calls for an election that this replica coordinates. */
    public void onView(View now) {
        Optional<List<ViewDecision.Member>> before = Optional.ofNullable(view).map(GroupProtocol::members);
        view = now;
        ViewDecision.Observer observer =
                new ViewDecision.Observer(local_addr, port.voters(), port.leads(), Optional.ofNullable(leader));
        switch (ViewDecision.of(before, members(now), observer)) {
            case ELECT -> port.startElection();
            case MAJORITY_LOST -> port.majorityLost();
            case NOTHING -> {}
        }
    }

    private static List<ViewDecision.Member> members(View view) {
        List<ViewDecision.Member> members = new ArrayList<>();
        for (Address address : view.getMembersRaw()) {
            RaftIds.brokerOf(address).ifPresent(broker -> members.add(new ViewDecision.Member(broker, address)));
        }
        return members;
    }

    @Override
    public @Nullable Object up(Event event) {
        if (event.getType() == Event.VIEW_CHANGE) {
            port.viewChanged(event.getArg());
        }
        return null;
    }

    @Override
    public @Nullable Object up(Message message) {
        RpcHeader header = message.getHeader(id);
        if (header != null) {
            handle(message, header);
        }
        return null;
    }

    private void handle(Message message, RpcHeader header) {
        Optional<BrokerId> sender = subView.senderOf(message);
        if (sender.isEmpty()) {
            return; // from an old incarnation, or not in the view yet
        }
        try {
            RaftMessage rpc = MessageCodec.decode(header.encoded());
            ByteBuffer payload = message.hasPayload()
                    ? ByteBuffer.wrap(message.getArray(), message.getOffset(), message.getLength())
                            .slice()
                    : ByteBuffer.allocate(0);
            port.received(sender.get(), rpc, payload);
        } catch (IOException e) {
            log.warn("%s: dropped a message from %s: %s", local_addr, sender.get(), e.getMessage());
        }
    }
}
