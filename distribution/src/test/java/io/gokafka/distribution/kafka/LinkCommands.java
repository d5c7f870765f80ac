package io.gokafka.distribution.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.distribution.TestCluster;
import io.gokafka.kit.process.Image;
import java.io.IOException;
import java.util.stream.Stream;

/** Runs {@code gokafka links} against a cluster. */
record LinkCommands(TestCluster cluster) {
    /** The output of a command that must succeed. */
    String run(String... args) throws IOException, InterruptedException {
        Image.Result result = attempt(args);
        assertEquals(0, result.exit(), result::toString);
        return result.out();
    }

    /** Runs a command that must fail, and must say why. */
    void fails(String why, String... args) throws IOException, InterruptedException {
        Image.Result result = attempt(args);
        assertNotEquals(0, result.exit(), result::toString);
        assertTrue((result.out() + result.err()).contains(why), result::toString);
    }

    Image.Result attempt(String... args) throws IOException, InterruptedException {
        return cluster.attempt(
                Stream.concat(Stream.of("links"), Stream.of(args)).toArray(String[]::new));
    }
}
