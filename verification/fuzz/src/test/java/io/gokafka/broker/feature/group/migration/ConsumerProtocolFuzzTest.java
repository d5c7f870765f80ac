package io.gokafka.broker.feature.group.migration;

import static io.gokafka.fuzz.Bytes.hex;

import io.gokafka.api.TopicPartition;
import io.gokafka.cli.text.ConsumerProtocol;
import io.gokafka.fuzz.Fuzz;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The bytes that the members of a classic group send each other. The broker and the command line read them. */
@Tag("long")
class ConsumerProtocolFuzzTest {
    private static final byte[] ASSIGNMENT = ConsumerAssignment.write(
            new TreeSet<>(List.of(new TopicPartition("a", 0), new TopicPartition("a", 1), new TopicPartition("b", 7))),
            3);

    /** Version 3: the topic "a", user data, the owned partition a-1, generation 5, the rack "r". */
    private static final byte[] SUBSCRIPTION =
            hex("0003" + "00000001000161" + "00000001ff" + "000000010001610000000100000001" + "00000005" + "000172");

    @Test
    void subscription() throws Exception {
        Fuzz.of("subscription", ConsumerSubscription::read)
                .refusesWith(IllegalArgumentException.class)
                .samples(List.of(SUBSCRIPTION))
                .run();
    }

    @Test
    void assignment() throws Exception {
        Fuzz.of("assignment", bytes -> ConsumerAssignment.read(bytes).partitions())
                .refusesWith(IllegalArgumentException.class)
                .writesWith(partitions -> ConsumerAssignment.write(partitions, 3))
                .samples(List.of(ASSIGNMENT))
                .run();
    }

    @Test
    void commandLine() throws Exception {
        Fuzz.of("cli-subscription", ConsumerProtocol::topics)
                .samples(List.of(SUBSCRIPTION))
                .run();
        Fuzz.of("cli-assignment", ConsumerProtocol::partitions)
                .samples(List.of(ASSIGNMENT))
                .run();
    }
}
