package io.gokafka.consensus.stack;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.BrokerId;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.jgroups.Address;
import org.jgroups.Event;
import org.jgroups.View;
import org.jgroups.stack.Protocol;
import org.jgroups.util.ByteArrayDataInputStream;
import org.jgroups.util.ByteArrayDataOutputStream;
import org.jgroups.util.ExtendedUUID;
import org.jgroups.util.UUID;
import org.junit.jupiter.api.Test;

/** What an address tells of the messages that its broker understands. */
class WireVersionTest {
    private static final BrokerId A = new BrokerId("a");
    private static final BrokerId OLD = new BrokerId("old");
    private static final int BYTES_MORE = 4; // in each message once or twice

    private final Address a = RaftIds.newAddress(A);
    private final ExtendedUUID old = addressWithoutVersion(OLD);

    /** As the first version makes them. */
    private static ExtendedUUID addressWithoutVersion(BrokerId broker) {
        return ExtendedUUID.randomUUID(broker.value())
                .put("raft-id".getBytes(StandardCharsets.UTF_8), broker.value().getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void anAddressTellsTheVersionAndOneWithoutItIsOfTheFirst() {
        assertEquals(OptionalInt.of(RaftIds.WIRE_VERSION), RaftIds.wireVersionOf(a));
        assertEquals(OptionalInt.of(0), RaftIds.wireVersionOf(old));
        assertEquals(OptionalInt.empty(), RaftIds.wireVersionOf(UUID.randomUUID()));
        assertEquals(OptionalInt.empty(), RaftIds.wireVersionOf(null));
    }

    /** A view comes from its coordinator, which may be a broker that does not know the version. */
    @Test
    void whoDoesNotKnowTheVersionPassesItOn() throws IOException, ClassNotFoundException {
        View view = View.create(old, 1, old, a);
        View passedOn = copy(copy(view));
        assertEquals(view, passedOn);
        Address received = passedOn.getMembers().getLast();
        assertEquals(Optional.of(A), RaftIds.brokerOf(received));
        assertEquals(OptionalInt.of(RaftIds.WIRE_VERSION), RaftIds.wireVersionOf(received));
    }

    @Test
    void itCostsAFewBytes() {
        assertEquals(addressWithoutVersion(A).serializedSize() + BYTES_MORE, a.serializedSize());
    }

    @Test
    void aGroupKnowsTheVersionOfWhoIsInReach() {
        SubView subView = new SubView(A, List.of(A, OLD));
        subView.setAddress(a);
        subView.setUpProtocol(new Protocol() {
            @Override
            public Object up(Event event) {
                return event;
            }
        });
        assertTrue(subView.wireVersionOf(OLD).isEmpty());
        subView.offer(View.create(old, 1, old, a));
        assertEquals(OptionalInt.of(0), subView.wireVersionOf(OLD));
        assertEquals(OptionalInt.of(RaftIds.WIRE_VERSION), subView.wireVersionOf(A));
    }

    private static View copy(View view) throws IOException, ClassNotFoundException {
        ByteArrayDataOutputStream out = new ByteArrayDataOutputStream();
        view.writeTo(out);
        View copy = new View();
        copy.readFrom(new ByteArrayDataInputStream(out.buffer(), 0, out.position()));
        return copy;
    }
}
