package io.gokafka.distribution.upgrades;

import io.gokafka.distribution.BrokerNode;
import io.gokafka.distribution.TestCluster;
import io.gokafka.distribution.fixture.Kafka;
import io.gokafka.tck.consensus.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;

/**
 * The brokers of a {@link ClusterSample}, on the ports they were recorded with. The released version wrote {@link SampleData} with all
 * three up, and {@link SampleLag} after node3 was killed. Then the other two were killed.
 */
final class StoredCluster implements AutoCloseable {
    private final ClusterSample sample;
    private final SampleFolder folder;
    private final RecordedPorts ports;
    private final SampleData data;
    private final SampleLag lag;

    private StoredCluster(ClusterSample sample, Path root, String... settings) throws Exception {
        this.sample = sample;
        folder = new SampleFolder(root, sample.release, sample.release.defaultStorage(), sample.consensus);
        data = folder.data("replicated");
        lag = new SampleLag(folder.cluster);
        ports = RecordedPorts.reserve(sample);
        for (int i = 0; i < sample.storages().size(); i++) {
            List<String> own = new ArrayList<>(List.of(settings));
            // The release's default has to survive without a setting.
            if (!sample.storages().get(i).equals(sample.release.defaultStorage())) {
                own.add("storage=" + sample.storages().get(i));
            }
            folder.cluster.add(ports.of(i), own.toArray(String[]::new));
        }
    }

    /** Unpacks the sample without starting its brokers. {@code secure} is the output directory of {@code secure init}. */
    static StoredCluster unpack(ClusterSample sample, Path root, Path secure) throws Exception {
        if (SampleFolder.IS_RECORDING && !Files.exists(sample.archive())) {
            record(sample, root.resolve("recorded"));
        }
        StoredCluster stored = new StoredCluster(sample, root, SampleFolder.noExpiry(sample.release));
        try {
            stored.folder.unpack(sample.archive());
            if (sample.release.level >= SampleData.USERS) {
                stored.cluster().allowLogins(secure);
            }
        } catch (Exception | AssertionError e) {
            stored.close();
            throw e;
        }
        return stored;
    }

    private static void record(ClusterSample sample, Path root) throws Exception {
        List<String> settings = new ArrayList<>(List.of("retention-time=none"));
        if (!sample.consensus.equals(sample.release.defaultConsensus())) {
            settings.add("consensus=" + sample.consensus);
        }
        try (StoredCluster stored = new StoredCluster(sample, root, settings.toArray(String[]::new))) {
            stored.folder.startRecording();
            stored.data.write();
            stored.lag.write();
            stored.check();
            stored.folder.finishRecording(sample.archive());
        }
    }

    TestCluster cluster() {
        return folder.cluster;
    }

    /** The flags that the released version needs at every start. This version finds the consensus plugin in the data. */
    String[] releasedFlags() {
        return new String[] {"--set", "consensus=" + sample.consensus};
    }

    /** Waits until these brokers are ready and in sync at the newest level. */
    void awaitUpgrade(List<BrokerNode> brokers) {
        brokers.forEach(cluster()::awaitReady);
        folder.awaitNewestLevel();
        brokers.forEach(cluster()::awaitInSync);
    }

    void check() throws Exception {
        data.check();
        lag.check();
    }

    /** Makes node3 lead the partitions in which it lagged, so that the check reads its own copy. */
    void checkLaggingCopy() {
        try (Admin admin = Kafka.of(cluster()).admin()) {
            // Node IDs follow the order in which the brokers joined.
            List<Integer> lastFirst = Kafka.get(admin.describeCluster().nodes()).stream()
                    .sorted(Comparator.comparingInt(Node::port).reversed())
                    .map(Node::id)
                    .toList();
            var order = Optional.of(new NewPartitionReassignment(lastFirst));
            for (TopicPartition partition : SampleLag.partitions()) {
                Kafka.get(admin.alterPartitionReassignments(Map.of(partition, order))
                        .all());
                Await.until("node3 leads " + partition, Kafka.TIMEOUT, () -> {
                    Kafka.get(admin.electLeaders(ElectionType.PREFERRED, Set.of(partition))
                            .partitions());
                    return cluster()
                            .leader(partition.topic(), partition.partition())
                            .equals(cluster().node(2));
                });
            }
        }
        lag.check();
    }

    /** Goes on with each kind of work. {@link #check} fails afterwards. */
    void resume() throws Exception {
        folder.startSource();
        data.resume();
        lag.resume();
    }

    @Override
    public void close() throws IOException {
        try (ports) {
            folder.close();
        }
    }
}
