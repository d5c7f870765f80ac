package io.gokafka.distribution.fleet;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.api.request.QueueFigures;
import io.gokafka.client.GokafkaClient;
import io.gokafka.distribution.BrokerNode;
import io.gokafka.distribution.TestCluster;
import io.gokafka.kit.process.Ports;
import io.gokafka.tck.consensus.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs workers of every kind on three brokers. A rolling restart must lose no job and run none twice. Then a worker and a broker are
 * killed, which may repeat jobs, but must lose none. Order by key must hold throughout.
 *
 * <p>The long test has 500 workers and jobs that outlast two locks, which {@code -Dfleet.workers=N} and {@code -Dfleet.longest=SECONDS}
 * change. {@code -Dfleet.seed=N} chooses the jobs' durations, but not the timing. A failed run keeps the brokers' logs and data.
 */
final class FleetIT {
    private static final int EXIT_ON_SIGTERM = 143;
    private static final long SEED = Long.getLong("fleet.seed", 1);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    /** The longest job outlasts both its first lock and a handover's wait. */
    @Test
    @Tag("long")
    void aFewWorkersRunEveryJob() throws IOException, InterruptedException {
        run(new FleetSize(24, 3, Duration.ofSeconds(6), Duration.ofSeconds(5), Duration.ofMillis(600)));
    }

    @Test
    @Tag("long")
    void hundredsOfWorkersRunEveryJob() throws IOException, InterruptedException {
        run(new FleetSize(
                Integer.getInteger("fleet.workers", 500),
                6,
                Duration.ofSeconds(Long.getLong("fleet.longest", 70)),
                Duration.ofSeconds(30),
                Duration.ofMillis(150)));
    }

    private void run(FleetSize size) throws IOException, InterruptedException {
        try (TestCluster cluster = new TestCluster(
                directory,
                "share-topic-partitions=3",
                "offsets-topic-partitions=3",
                "group-share-heartbeat-interval=1s",
                "group-share-min-record-lock-duration=1s",
                "group-share-record-lock-duration=" + size.lock().toSeconds() + "s")) {
            List<String> restAddresses =
                    Stream.generate(Ports::nextAddress).limit(3).toList();
            for (String address : restAddresses) {
                var _ = cluster.add("rest-addr=" + address);
            }
            cluster.startAll();
            createQueues(cluster, size);
            work(cluster, restAddresses, size);
        }
    }

    private void work(TestCluster cluster, List<String> restAddresses, FleetSize size)
            throws IOException, InterruptedException {
        RunLog log = new RunLog();
        try (GokafkaClient client = cluster.connect();
                Fleet fleet = new Fleet(cluster, restAddresses, size, log);
                JobSource source = new JobSource(cluster, size, log, SEED)) {
            fleet.start();
            source.flow();
            Await.until(() -> "all kinds of workers run jobs: " + log.runsByKind(), size.timeout(), () -> {
                fleet.assertNoneFailed();
                return fleet.allKindsWork();
            });

            for (BrokerNode node : cluster.nodes()) {
                source.startLongestJob();
                assertEquals(EXIT_ON_SIGTERM, node.stop(), node::logText);
                restart(cluster, node);
            }
            judge("the rolling restart", log, source.drain(client, fleet::assertNoneFailed));
            assertEquals(List.of(), log.repeats(), () -> "jobs ran twice; the logs are in " + directory);

            source.flow();
            try (DoomedWorker worker = new DoomedWorker(cluster, directory)) {
                worker.killWhenBusy(log, size.timeout());
            }
            BrokerNode victim = cluster.leader(FleetQueue.SLOW.id, 0);
            victim.kill();
            var _ = cluster.leader(FleetQueue.SLOW.id, 0);
            restart(cluster, victim);
            judge("the kills", log, source.drain(client, fleet::assertNoneFailed));
        }
    }

    private static void createQueues(TestCluster cluster, FleetSize size) {
        for (FleetQueue queue : FleetQueue.values()) {
            List<String> command = new ArrayList<>(
                    List.of("queues", "create", queue.id, "--partitions", String.valueOf(size.partitions())));
            if (queue.isOrdered) {
                command.add("--ordered-by-key");
            }
            var _ = cluster.run(command.toArray(String[]::new));
        }
    }

    private static void restart(TestCluster cluster, BrokerNode node) throws IOException {
        node.start();
        cluster.awaitReady(node);
        cluster.awaitInSync(node);
    }

    private void judge(String phase, RunLog log, List<QueueFigures> figures) {
        System.out.printf(
                "seed %d, after %s: runs %s, %d jobs repeated%n",
                SEED, phase, log.runsByKind(), log.repeats().size());
        String when = " after " + phase + "; the logs are in " + directory;
        assertEquals(List.of(), log.unfinished(), "jobs are lost" + when);
        assertEquals(List.of(), log.disorders(), "keys are out of order" + when);
        assertEquals(0, figures.stream().mapToLong(QueueFigures::dead).sum(), "jobs are dead" + when);
    }
}
