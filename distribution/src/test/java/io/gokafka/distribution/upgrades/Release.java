package io.gokafka.distribution.upgrades;

import io.gokafka.api.request.Feature;
import io.gokafka.client.GokafkaClient;
import io.gokafka.distribution.TestCluster;
import io.gokafka.distribution.fixture.Kafka;
import io.gokafka.kit.process.Image;
import io.gokafka.tck.consensus.Await;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Assumptions;

/** The released versions, one for each data format. {@code released.sh} reads their commits from this file. */
enum Release {
    FORMAT_1("d6be0141", 0),
    FORMAT_2("183149f9", 6),
    FORMAT_3("e7fc85e5", 11),
    FORMAT_4("980629bd", 15),
    FORMAT_5("dc457a60", 17),
    FORMAT_6("cba1223b", 18),
    FORMAT_7("2cb38e29", 19),
    FORMAT_8("16deb953", 20);

    /** The release that this version upgrades from, and rolls back to, without a stop. */
    static final Release PREVIOUS = FORMAT_7;

    private final String commit;

    /** The highest feature level that the version knows. */
    final int level;

    Release(String commit, int level) {
        this.commit = commit;
        this.level = level;
    }

    /** The storage of a cluster that this version has founded without a setting. */
    String defaultStorage() {
        return compareTo(FORMAT_5) >= 0 ? "rocksdb" : "file";
    }

    /** The consensus plugin of a cluster that this version has founded without a setting. */
    String defaultConsensus() {
        return compareTo(FORMAT_7) >= 0 ? "jgroups-raft" : "jgroups";
    }

    /** Whether a cluster of this version can have links and restores with a consensus plugin. */
    boolean keepsOffsets(String consensus) {
        return consensus.equals("jgroups") || compareTo(FORMAT_6) >= 0;
    }

    /** The version's image. The test is skipped unless {@code released.sh} has built it. */
    Image image() {
        Path launcher = Path.of("target/released", commit, "bin/gokafka").toAbsolutePath();
        Assumptions.assumeTrue(
                Files.exists(launcher), "needs an earlier version: distribution/src/test/released.sh " + commit);
        return Image.startedBy(launcher);
    }

    /** One of the version's stored samples. */
    Path archive(String kind, String consensus) {
        return Path.of("src/test/resources/released/data")
                .resolve("format-%s-%s-%s.tar.gz".formatted(name().substring("FORMAT_".length()), kind, consensus));
    }

    static void awaitLevel(TestCluster cluster, int level) {
        Await.until("the cluster is at feature level " + level, Kafka.TIMEOUT, () -> levelOf(cluster) == level);
    }

    /** The feature level that a cluster uses, as its brokers say. */
    static int levelOf(TestCluster cluster) {
        try (GokafkaClient client = cluster.connect()) {
            return client.brokers().describeAll(Kafka.TIMEOUT).stream()
                    .mapToInt(broker ->
                            broker.feature(Feature.LEVEL).map(Feature::used).orElse(0))
                    .min()
                    .orElseThrow();
        }
    }
}
