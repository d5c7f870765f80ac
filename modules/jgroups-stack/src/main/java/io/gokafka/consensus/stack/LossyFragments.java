package io.gokafka.consensus.stack;

import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jgroups.Message;
import org.jgroups.View;
import org.jgroups.conf.ClassConfigurator;
import org.jgroups.protocols.FRAG4;
import org.jgroups.protocols.FragHeader;
import org.jspecify.annotations.Nullable;

/**
 * A FRAG4 that tolerates lost fragments. FRAG4 relies on retransmission and keeps fragments until their message is complete, but group
 * messages bypass retransmission. The wire format is unchanged.
 *
 * <p><b>Threading.</b> Safe for use by several threads.
 */
final class LossyFragments extends FRAG4 {
    private static final short ID_OF_FRAG4 = ClassConfigurator.getProtocolId(FRAG4.class);
    private static final int EXPIRE_SECONDS = 5;

    private final PartialMessages partials;
    private @Nullable Future<?> expiry;

    /**
     * @param size the size in bytes above which a message is fragmented
     * @param maxPartial how many bytes of incomplete messages are kept per sender
     */
    LossyFragments(int size, long maxPartial) {
        partials = new PartialMessages(maxPartial, System::nanoTime);
        setId(ID_OF_FRAG4);
        setFragSize(size);
    }

    @Override
    public void start() throws Exception {
        super.start();
        expiry = getTransport()
                .getTimer()
                .scheduleWithFixedDelay(partials::expire, EXPIRE_SECONDS, EXPIRE_SECONDS, TimeUnit.SECONDS, false);
    }

    @Override
    public void stop() {
        if (expiry != null) {
            expiry.cancel(false);
        }
        super.stop();
    }

    @Override
    protected void handleViewChange(View view) {
        super.handleViewChange(view);
        partials.retain(view.getMembers());
    }

    @Override
    protected @Nullable Message unfragment(Message part, FragHeader header) {
        if (!part.isFlagSet(Message.Flag.NO_RELIABILITY)) {
            return super.unfragment(part, header);
        }
        num_frags_received.increment();
        Message[] parts = partials.add(part, header.id, header.frag_id, header.num_frags);
        if (parts == null) {
            return null;
        }
        try {
            return assembleMessage(parts, header.needs_deserialization, header);
        } catch (Exception e) {
            log.error("%s: dropped a message from %s: %s", local_addr, part.getSrc(), e);
            return null;
        }
    }

    /** How many messages are incomplete. */
    int partial() {
        return partials.count();
    }
}
