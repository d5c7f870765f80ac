package io.gokafka.launcher.embedded;

import io.gokafka.api.BrokerId;
import io.gokafka.api.BrokerInfo;
import io.gokafka.api.request.CreateTopic;
import io.gokafka.api.request.Failure;
import io.gokafka.api.request.Metadata;
import io.gokafka.api.request.RequestException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One test's brokers, and the operations on them. Each method returns once the brokers have noticed its effect, so tests need no sleeps. A
 * broker is <i>connected</i> while it is running and not isolated.
 *
 * <p>Thread-safe; calls are serialized.
 */
final class TestCluster {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Duration POLL = Duration.ofMillis(2);

    /** Any further brokers are not metadata voters. */
    private static final int MAX_VOTERS = 7;

    private final Path folder;
    private final ClusterLog log;
    private final SharedPlugins plugins;
    private final Network network = new Network();
    private final List<TestNode> nodes = new ArrayList<>();
    private List<BrokerId> voters = List.of();

    TestCluster(Path folder, ClusterLog log, SharedPlugins plugins) {
        this.folder = folder;
        this.log = log;
        this.plugins = plugins;
    }

    Path folder() {
        return folder;
    }

    ClusterLog log() {
        return log;
    }

    /** The brokers join one at a time, so that each one's number is its node ID. Returns once the cluster can tolerate losing a broker. */
    synchronized void start(List<Map<String, String>> settings) throws IOException, InterruptedException {
        for (Map<String, String> own : settings) {
            Optional<TestNode> first = nodes.stream().findFirst();
            TestNode node = new TestNode(nodes.size() + 1, own, folder, network, plugins, log);
            nodes.add(node);
            node.prepare(settings.size() == 1, first);
            node.start();
            awaitFormed();
        }
    }

    private void awaitFormed() throws InterruptedException {
        int wanted = Math.min(nodes.size(), MAX_VOTERS);
        await("broker " + nodes.size() + " to join the cluster", () -> {
            boolean isFormed = true;
            for (TestNode node : nodes) {
                voters = node.isReady() ? metadata(node).metadataVoters() : List.of();
                isFormed &= voters.size() == wanted;
            }
            return isFormed && isSettled();
        });
    }

    /** The Kafka address and the console link of each broker. */
    synchronized List<String> addresses() {
        return nodes.stream()
                .flatMap(node -> Stream.of(node.address("kafka"), node.console()))
                .map(Object::toString)
                .toList();
    }

    synchronized List<String> registryUrls() {
        return nodes.stream().map(TestNode::registryUrl).toList();
    }

    synchronized List<String> openGrpc() {
        return nodes.stream().map(node -> node.openGrpc().toString()).toList();
    }

    synchronized void createTopic(String name, int partitions, Map<String, String> configs)
            throws InterruptedException {
        if (!hasMajorityOf(voters)) {
            throw new IllegalStateException(
                    "cannot create a topic while a majority of brokers are killed or cut off; call restart or heal first");
        }
        log.note("createTopic " + name);
        connected().getFirst().ask(new CreateTopic(name, partitions, 0, configs, false));
        await("the leaders of topic " + name, () -> {
            for (TestNode node : connected()) {
                if (metadata(node, name).topics().stream()
                        .noneMatch(topic -> topic.partitions().stream()
                                .allMatch(partition -> partition.leader().isPresent()))) {
                    return false;
                }
            }
            return true;
        });
    }

    /** Waits until a connected broker leads the partition, and returns that broker's number. */
    synchronized int leader(String topic, int partition) throws InterruptedException {
        if (!hasMajorityOf(describe(topic, partition).replicas())) {
            throw new IllegalStateException(
                    topic + "-" + partition
                            + " has no leader because a majority of its replicas are killed or cut off; call restart or heal first");
        }
        List<TestNode> found = new ArrayList<>();
        await("a leader of " + topic + "-" + partition, () -> {
            found.clear();
            for (TestNode node : connected()) {
                if (node.isReady() && leads(node, topic, partition)) {
                    found.add(node);
                }
            }
            return found.size() == 1;
        });
        return found.getFirst().number();
    }

    synchronized int killLeader(String topic, int partition) throws InterruptedException {
        int leader = leader(topic, partition);
        List<BrokerId> replicas = describe(topic, partition).replicas();
        kill(leader);
        if (hasMajorityOf(replicas)) {
            var _ = leader(topic, partition);
        }
        return leader;
    }

    synchronized void kill(int number) throws InterruptedException {
        log.note("kill broker " + number);
        nodes.get(number - 1).kill();
        settle();
    }

    synchronized void restart(int number) throws IOException, InterruptedException {
        TestNode node = nodes.get(number - 1);
        if (node.isRunning()) {
            kill(number);
        }
        log.note("start broker " + number);
        node.start();
        settle();
    }

    synchronized void cutOff(int number) throws InterruptedException {
        if (nodes.size() == 1) {
            throw new IllegalStateException("cannot cut off the only broker; use cluster(3) or kill(1)");
        }
        if (nodes.stream().anyMatch(TestNode::connectsByTls)) {
            throw new IllegalStateException(
                    "cannot cut off brokers that connect over TLS; use security=allowed or kill(" + number + ")");
        }
        log.note("cut off broker " + number);
        network.unplug(number);
        settle();
    }

    synchronized void heal() throws InterruptedException {
        log.note("heal");
        nodes.stream().filter(TestNode::isRunning).forEach(node -> network.plugIn(node.number()));
        settle();
    }

    synchronized void close() throws InterruptedException {
        log.note("close");
        List<Thread> closing = nodes.stream()
                .map(node -> Thread.ofPlatform().name("gokafka-test-close").start(node::close))
                .toList();
        for (Thread thread : closing) {
            thread.join();
        }
    }

    /** Without a majority, brokers cannot agree on anything, and a restarted broker does not become ready. */
    private void settle() throws InterruptedException {
        if (hasMajorityOf(voters)) {
            await("the brokers to agree on which of them are up", this::isSettled);
        }
    }

    /** Whether each connected broker is ready, sees exactly the connected brokers, and knows one of them as the metadata leader. */
    private boolean isSettled() throws InterruptedException {
        List<BrokerId> expected = connected().stream().map(TestNode::id).toList();
        for (TestNode node : connected()) {
            if (!node.isReady()) {
                return false;
            }
            Metadata.Result view = metadata(node);
            List<BrokerId> alive = view.brokers().stream()
                    .filter(BrokerInfo::alive)
                    .map(BrokerInfo::id)
                    .toList();
            if (!alive.equals(expected)
                    || view.metadataLeader().filter(expected::contains).isEmpty()) {
                return false;
            }
        }
        return true;
    }

    private List<TestNode> connected() {
        return nodes.stream()
                .filter(node -> node.isRunning() && network.isPluggedIn(node.number()))
                .toList();
    }

    private boolean hasMajorityOf(List<BrokerId> brokers) {
        long present =
                connected().stream().filter(node -> brokers.contains(node.id())).count();
        return 2 * present > brokers.size();
    }

    /** Queries all connected brokers, because some may not know about a new topic yet. */
    private Metadata.Partition describe(String topic, int partition) throws InterruptedException {
        RuntimeException problem =
                new IllegalStateException("no broker is serving requests; call restart or heal first");
        for (TestNode node : connected()) {
            if (node.isReady()) {
                Metadata.Result view = metadata(node, topic);
                Optional<Metadata.Partition> found = partition(view, partition);
                if (found.isPresent()) {
                    return found.get();
                }
                Failure failure = view.failures().get(topic);
                problem = new IllegalArgumentException(
                        failure == null ? "topic " + topic + " has no partition " + partition : failure.message());
            }
        }
        throw problem;
    }

    private static boolean leads(TestNode node, String topic, int partition) throws InterruptedException {
        return partition(metadata(node, topic), partition)
                .flatMap(Metadata.Partition::leader)
                .equals(Optional.of(node.id()));
    }

    private static Optional<Metadata.Partition> partition(Metadata.Result view, int number) {
        return view.topics().stream()
                .flatMap(topic -> topic.partitions().stream())
                .filter(partition -> partition.partition() == number)
                .findFirst();
    }

    private static Metadata.Result metadata(TestNode node, String... topics) throws InterruptedException {
        return node.ask(new Metadata(List.of(topics), false, false));
    }

    private interface Condition {
        boolean holds() throws InterruptedException;
    }

    private static void await(String what, Condition condition) throws InterruptedException {
        long began = System.nanoTime();
        String lastRejection = "";
        while (System.nanoTime() - began < TIMEOUT.toNanos()) {
            try {
                if (condition.holds()) {
                    return;
                }
            } catch (RequestException e) {
                lastRejection = " (" + e.getMessage() + ")";
            }
            Thread.sleep(POLL.plusNanos((System.nanoTime() - began) / 100));
        }
        throw new IllegalStateException(
                "timed out after " + TIMEOUT.toSeconds() + " s waiting for " + what + lastRejection);
    }
}
