package io.gokafka.consensus.stack;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.gokafka.api.BrokerId;
import java.util.List;
import org.jgroups.Address;
import org.jgroups.BytesMessage;
import org.jgroups.Message;
import org.junit.jupiter.api.Test;

/** Messages whose parts may be lost. */
class PartialMessagesTest {
    private static final int PART = 1_000;

    private final Address a = RaftIds.newAddress(new BrokerId("a"));
    private final Address b = RaftIds.newAddress(new BrokerId("b"));
    private long nanos;
    private final PartialMessages partials = new PartialMessages(4 * PART, () -> nanos);

    private static Message partOf(Address sender) {
        return new BytesMessage(null, new byte[PART]).setSrc(sender);
    }

    @Test
    void messagesAreWholeOnceAllTheirPartsAreHere() {
        Message first = partOf(a);
        Message second = partOf(a);
        assertNull(partials.add(first, 1, 0, 2));
        assertNull(partials.add(partOf(b), 1, 0, 2));
        assertArrayEquals(new Message[] {first, second}, partials.add(second, 1, 1, 2));
        assertEquals(1, partials.count());
    }

    @Test
    void aLostPartEndsItsMessageAtOnce() {
        partials.add(partOf(a), 1, 0, 4);
        assertNull(partials.add(partOf(a), 1, 2, 4));
        assertNull(partials.add(partOf(a), 1, 3, 4));
        assertNull(partials.add(partOf(a), 2, 1, 2)); // the first part is lost
        assertEquals(0, partials.count());
    }

    @Test
    void aMessageWhoseLastPartsAreLostIsGivenUpAfterAWhile() {
        partials.add(partOf(a), 1, 0, 3);
        nanos += PartialMessages.TIMEOUT.toNanos();
        partials.add(partOf(a), 1, 1, 3);
        nanos += PartialMessages.TIMEOUT.toNanos();
        partials.expire();
        assertEquals(1, partials.count());
        nanos++;
        partials.expire();
        assertEquals(0, partials.count());
    }

    @Test
    void whatASenderBeganIsGivenUpWhenItLeaves() {
        partials.add(partOf(a), 1, 0, 2);
        partials.add(partOf(b), 1, 0, 2);
        partials.retain(List.of(b));
        assertEquals(1, partials.count());
    }

    @Test
    void theBytesOfASenderAreBoundedButForASingleMessage() {
        partials.add(partOf(a), 1, 0, 2);
        partials.add(partOf(a), 2, 0, 3); // there is no room for it
        assertNull(partials.add(partOf(a), 2, 1, 3));
        assertEquals(1, partials.count());
        partials.add(partOf(b), 1, 0, 100);
        assertEquals(2, partials.count());
    }
}
