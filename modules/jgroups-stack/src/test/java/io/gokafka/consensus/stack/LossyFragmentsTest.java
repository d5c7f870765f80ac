package io.gokafka.consensus.stack;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.api.BrokerId;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.jgroups.Address;
import org.jgroups.BytesMessage;
import org.jgroups.Message;
import org.jgroups.View;
import org.jgroups.protocols.FRAG4;
import org.jgroups.stack.Protocol;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Large messages of groups between a broker that cuts them with FRAG4, as the first version does, and one that may miss parts. */
class LossyFragmentsTest {
    private static final int PART = 1_000;
    private static final int MAX_PARTIAL = 100 * PART;

    private final Address sender = RaftIds.newAddress(new BrokerId("sender"));
    private final Address receiver = RaftIds.newAddress(new BrokerId("receiver"));
    private final FRAG4 cutting = new FRAG4();
    private final LossyFragments joining = new LossyFragments(PART, MAX_PARTIAL);
    private final List<Message> parts = new ArrayList<>();
    private final List<Message> received = new ArrayList<>();

    @BeforeEach
    void wire() {
        cutting.setFragSize(PART);
        cutting.setAddress(sender);
        cutting.setDownProtocol(new Protocol() {
            @Override
            public @Nullable Object down(Message message) {
                parts.add(message);
                return null;
            }
        });
        joining.setAddress(receiver);
        joining.setUpProtocol(new Protocol() {
            @Override
            public @Nullable Object up(Message message) {
                received.add(message);
                return null;
            }
        });
    }

    private byte[] send(int bytes) {
        byte[] payload = new byte[bytes];
        new Random(bytes).nextBytes(payload);
        parts.clear();
        cutting.down(new BytesMessage(receiver, payload).setFlag(Message.Flag.NO_RELIABILITY, Message.Flag.NO_FC));
        return payload;
    }

    @Test
    void aMessageInPartsArrivesWhole() {
        byte[] payload = send(3 * PART + 1);
        assertEquals(4, parts.size());
        parts.forEach(joining::up);
        assertArrayEquals(payload, received.getFirst().getArray());
        assertEquals(sender, received.getFirst().getSrc());
        assertEquals(0, joining.partial());
    }

    /** Connections that break take parts with them, and the groups send the message again, as another one. */
    @Test
    void lostPartsLeaveNothingBehind() {
        for (int i = 0; i < 50; i++) {
            send(5 * PART);
            parts.remove(i % 4);
            parts.forEach(joining::up);
        }
        assertEquals(0, joining.partial());
        assertEquals(List.of(), received);
    }

    @Test
    void whatASenderBeganGoesWithIt() {
        joining.handleViewChange(View.create(sender, 1, sender, receiver));
        send(5 * PART);
        joining.up(parts.getFirst());
        assertEquals(1, joining.partial());
        joining.handleViewChange(View.create(receiver, 2, receiver));
        assertEquals(0, joining.partial());
    }
}
