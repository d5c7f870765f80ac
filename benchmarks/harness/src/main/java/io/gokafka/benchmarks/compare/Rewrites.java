package io.gokafka.benchmarks.compare;

import io.gokafka.benchmarks.peer.Node;
import io.gokafka.benchmarks.peer.Peer;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.LongStream;

/** The bytes that the shared log has copied from one file to another, by the brokers' metrics. */
public final class Rewrites {
    private static final String METRIC = "gokafka_storage_rewritten_bytes_total";

    private Rewrites() {}

    /** The sum of all brokers; empty for Kafka, and for a storage without the metric. */
    public static OptionalLong bytes(Peer peer) throws IOException {
        LongStream.Builder values = LongStream.builder();
        for (Node node : peer.isGokafka() ? peer.nodes() : List.<Node>of()) {
            try (InputStream page =
                    URI.create("http://" + node.http() + "/metrics").toURL().openStream()) {
                new String(page.readAllBytes(), StandardCharsets.UTF_8)
                        .lines()
                        .filter(line -> line.startsWith(METRIC))
                        .forEach(line -> values.add((long) Double.parseDouble(line.substring(line.lastIndexOf(' ')))));
            }
        }
        return values.build().reduce(Long::sum);
    }

    /** @param storedBytes what all replicas have appended since {@code before} */
    static void add(Round round, String title, OptionalLong before, long storedBytes) throws IOException {
        bytes(round.peer())
                .ifPresent(after -> round.add(
                        title + ": bytes rewritten for a stored byte",
                        (double) (after - before.orElse(0)) / storedBytes));
    }
}
