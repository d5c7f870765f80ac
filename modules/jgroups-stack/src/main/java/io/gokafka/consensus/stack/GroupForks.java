package io.gokafka.consensus.stack;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.jgroups.Address;
import org.jgroups.Event;
import org.jgroups.Message;
import org.jgroups.conf.ClassConfigurator;
import org.jgroups.fork.ForkProtocol;
import org.jgroups.protocols.FORK;
import org.jgroups.stack.Protocol;
import org.jgroups.util.MessageBatch;
import org.jspecify.annotations.Nullable;

/**
 * A FORK that scales to thousands of groups: it routes each message to its group's protocols, using FORK's headers. A group has no channel
 * or {@code ProtocolStack} of its own, because those cost more to create than its protocols. {@link MainChannel} delivers the views.
 *
 * <p><b>Threading.</b> Safe for use by several threads.
 */
final class GroupForks extends FORK {
    private final Protocol top = new Top();

    GroupForks() {
        setId(ClassConfigurator.getProtocolId(FORK.class));
    }

    /**
     * Links and initialises the protocols of a group, which receives its messages from then on. The broker must already be in a view.
     *
     * @throws IllegalStateException when the group has a fork already
     */
    void add(String group, List<Protocol> protocols) throws Exception {
        List<Protocol> bottomUp = new ArrayList<>(protocols);
        bottomUp.addFirst(new ForkProtocol(group));
        for (int i = 0; i < bottomUp.size(); i++) {
            Protocol protocol = bottomUp.get(i);
            protocol.setDownProtocol(i == 0 ? this : bottomUp.get(i - 1));
            protocol.setUpProtocol(i + 1 == bottomUp.size() ? top : bottomUp.get(i + 1));
            protocol.setAddress(local_addr);
        }
        for (Protocol protocol : protocols) {
            protocol.init();
        }
        if (fork_stacks.putIfAbsent(group, bottomUp.getFirst()) != null) {
            throw new IllegalStateException("group " + group + " is already connected");
        }
    }

    /**
     * FORK would propagate the address to every group's stack. That is unnecessary: it is set before the first group is added, and is
     * fixed.
     */
    @Override
    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"}) // as FORK does
    public <T extends Protocol> T setAddress(@Nullable Address address) {
        local_addr = address;
        return (T) this;
    }

    @Override
    public @Nullable Object up(Event event) {
        return up_prot.up(event);
    }

    @Override
    public @Nullable Object up(Message message) {
        return deliver(message) ? null : up_prot.up(message);
    }

    /** FORK would split the batch into one per group, which is wasteful because most groups have only one message in it. */
    @Override
    public void up(MessageBatch batch) {
        for (Iterator<Message> each = batch.iterator(); each.hasNext(); ) {
            if (deliver(each.next())) {
                each.remove();
            }
        }
        if (!batch.isEmpty()) {
            up_prot.up(batch);
        }
    }

    /** Returns whether the message is for a group. It is silently dropped if that group is not open here, which is normal. */
    private boolean deliver(Message message) {
        ForkHeader header = message.getHeader(id);
        String group = header == null ? null : header.getForkStackId();
        Protocol bottom = group == null ? null : fork_stacks.get(group);
        if (bottom != null) {
            try {
                bottom.up(message);
            } catch (RuntimeException e) { // the packet's other messages are for other groups
                log.error("Dropped a message for group " + group, e);
            }
        }
        return header != null;
    }

    /** The top of every group's stack, which discards whatever reaches it. */
    private static final class Top extends Protocol {
        @Override
        public @Nullable Object up(Event event) {
            return null;
        }

        @Override
        public @Nullable Object up(Message message) {
            return null;
        }
    }
}
