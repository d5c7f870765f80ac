package io.gokafka.consensus.stack;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.ArrayList;
import java.util.List;
import org.jgroups.Message;
import org.jgroups.ObjectMessage;
import org.jgroups.protocols.FORK;
import org.jgroups.stack.Protocol;
import org.jgroups.util.MessageBatch;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Who gets the messages of one packet. */
class GroupForksTest {
    private final GroupForks forks = new GroupForks();
    private final List<String> heard = new ArrayList<>();

    /** Notes what it gets, and fails at the text "fail". */
    private final class Ear extends Protocol {
        private final String name;

        Ear(String name) {
            this.name = name;
        }

        @Override
        public @Nullable Object up(Message message) {
            String text = message.getObject();
            if (text.equals("fail")) {
                throw new IllegalStateException("as the test wants it");
            }
            heard.add(name + ":" + text);
            return null;
        }

        @Override
        public void up(MessageBatch batch) {
            batch.forEach(this::up);
        }
    }

    @BeforeEach
    void connect() throws Exception {
        forks.setUpProtocol(new Ear("channel"));
        forks.add("a", List.of(new Ear("a")));
        forks.add("b", List.of(new Ear("b")));
    }

    private static Message to(String group, String text) {
        return new ObjectMessage(null, text).putHeader(FORK.ID, new FORK.ForkHeader(group, null));
    }

    private void receive(Message... messages) {
        forks.up(new MessageBatch(List.of(messages)));
    }

    @Test
    void eachGroupGetsItsOwnInTheirOrderAndTheChannelGetsTheRest() {
        receive(to("b", "1"), new ObjectMessage(null, "2"), to("a", "3"), to("b", "4"));
        assertEquals(List.of("b:1", "a:3", "b:4", "channel:2"), heard);
    }

    @Test
    void messagesOfGroupsThatAreNotOpenAreDropped() {
        forks.remove("a");
        receive(to("a", "1"), to("unknown", "2"), to("b", "3"));
        assertEquals(List.of("b:3"), heard);
    }

    @Test
    void aFailureInOneGroupCostsTheOthersNothing() {
        receive(to("a", "fail"), to("b", "1"));
        assertEquals(List.of("b:1"), heard);
    }

    @Test
    void aGroupIsConnectedOnceAtATime() throws Exception {
        assertThrows(IllegalStateException.class, () -> forks.add("a", List.of(new Ear("second"))));
        forks.remove("a");
        forks.add("a", List.of(new Ear("third")));
        receive(to("a", "1"));
        assertEquals(List.of("third:1"), heard);
    }
}
