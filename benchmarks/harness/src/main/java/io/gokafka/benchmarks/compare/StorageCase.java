package io.gokafka.benchmarks.compare;

import io.gokafka.benchmarks.peer.Directories;
import io.gokafka.benchmarks.peer.Node;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;

/** What a storage's layout costs besides writes. These cases fill the disk for a while, so they run only when {@code --only} names them. */
enum StorageCase implements Case {
    /** One of 100 partitions that were written together is read from the disk. */
    COLD_READ("storage: one of 100 partitions, cold: MiB a second") {
        @Override
        public void measure(Round round) throws IOException, InterruptedException, ExecutionException {
            String topic = round.createTopicOnFirstBroker(PARTITIONS);
            List<Led> all = Led.of(round, topic);
            var _ = PrebuiltProducer.fill(all, round.scaled(2_000) * MIB);
            double[] speeds = new double[COLD_READS];
            Round.Timing timing = round.startTiming();
            for (int i = 0; i < COLD_READS; i++) {
                Directories.dropCache(round.peer().nodes().getFirst().directory());
                long began = System.nanoTime();
                long bytes = RawConsumer.start(
                                List.of(new Led(all.getFirst().broker(), topic, List.of(i * 9))), () -> true)
                        .get();
                speeds[i] = bytes / CapacityCase.MIB / ((System.nanoTime() - began) / 1e9);
            }
            var _ = timing.stop();
            Arrays.sort(speeds);
            round.add(title(), speeds[COLD_READS / 2]);
            round.deleteAndSettle(topic);
        }
    },
    /** Each batch has one record of 100 bytes. Kafka's consumer then reads the whole topic from the disk. */
    SMALL_RECORDS("storage: single records of 100 B on 100 partitions") {
        @Override
        public void measure(Round round) throws IOException, InterruptedException, ExecutionException {
            String topic = round.createTopicOnFirstBroker(PARTITIONS);
            List<Led> all = Led.of(round, topic);
            ByteBuffer batch = PrebuiltProducer.batch(1, 100);
            OptionalLong rewritten = Rewrites.bytes(round.peer());
            Round.Timing timing = round.startTiming();
            long began = System.nanoTime();
            long bytes = PrebuiltProducer.fill(all, (long) round.scaled(2_500_000) * batch.remaining(), batch);
            round.add(
                    title() + ": written, thousand records a second",
                    bytes * 1e6 / batch.remaining() / (System.nanoTime() - began));
            var _ = timing.stop();
            timing = round.startTimingWithClients();
            double[] speeds = new double[REPLAYS];
            for (int i = 0; i < REPLAYS; i++) {
                speeds[i] = coldReplay(round, topic);
            }
            var _ = timing.stop();
            Arrays.sort(speeds);
            round.add(title() + ": replayed cold, thousand records a second", speeds[REPLAYS / 2]);
            Rewrites.add(round, title(), rewritten, bytes);
            round.deleteAndSettle(topic);
        }
    },

    /** One topic keeps all its records. Nine times as many bytes go to a topic with short retention, in turns of a few megabytes. */
    MIXED_RETENTION("storage: mixed retentions, disk in use for a live byte") {
        @Override
        public void measure(Round round) throws IOException, InterruptedException, ExecutionException {
            List<String> topics = List.of(round.createTopic(12), round.createTopic(12, CapacityCase.keeping(32 * MIB)));
            List<Led> kept = Led.of(round, topics.getFirst());
            List<Led> expiring = Led.of(round, topics.getLast());
            OptionalLong rewritten = Rewrites.bytes(round.peer());
            long bytes = 0;
            while (bytes < round.scaled(2_500) * MIB) {
                bytes += PrebuiltProducer.fill(kept, 2 * MIB) + PrebuiltProducer.fill(expiring, 27 * MIB);
            }
            round.add(title() + ", as the load ends", diskInUse(round) / liveBytes(round));
            Thread.sleep(RECLAIM_MILLIS);
            round.add(title() + ", " + RECLAIM_MILLIS / 1000 + " s later", diskInUse(round) / liveBytes(round));
            Rewrites.add(round, title(), rewritten, bytes * round.peer().replicationFactor());
            round.delete(topics.getFirst());
            round.deleteAndSettle(topics.getLast());
        }
    },
    /** One broker is killed with little data, and with ten times as much. */
    GROWTH("storage: after SIGKILL") {
        @Override
        public void measure(Round round) throws IOException, InterruptedException, ExecutionException {
            String topic = round.createTopicOnFirstBroker(PARTITIONS);
            Node node = round.peer().nodes().getFirst();
            long stored = 0;
            for (int megabytes : new int[] {round.scaled(2_000), round.scaled(20_000)}) {
                stored += PrebuiltProducer.fill(Led.of(round, topic), megabytes * 1_000_000L - stored);
                node.kill();
                long began = System.nanoTime();
                round.peer().startAgain();
                awaitAllPartitions(round, topic, node);
                String what = title() + " with " + megabytes / 1000 + " GB: ";
                round.add(what + "ms until all partitions take records", (System.nanoTime() - began) / 1e6);
                round.add(what + "resident memory, MiB", node.residentBytes() / CapacityCase.MIB);
                round.peer().awaitBrokers(round.peer().nodes().size());
            }
            round.deleteAndSettle(topic);
        }
    };

    private static final long MIB = 1 << 20;
    private static final int PARTITIONS = 100;
    private static final int COLD_READS = 9;
    private static final int REPLAYS = 3;
    private static final int RECLAIM_MILLIS = 10_000;
    private static final Duration START_TIMEOUT = Duration.ofMinutes(5);

    private final String title;

    StorageCase(String title) {
        this.title = title;
    }

    /** Thousand records a second. */
    private static double coldReplay(Round round, String topic) throws IOException, InterruptedException {
        try (TopicReader reader = new TopicReader(round.peer().client(), topic, PARTITIONS)) {
            Directories.dropCache(round.peer().nodes().getFirst().directory());
            long began = System.nanoTime();
            return reader.readAll() * 1e6 / (System.nanoTime() - began);
        }
    }

    private static double diskInUse(Round round) throws IOException, InterruptedException {
        long kibibytes = 0;
        for (Node node : round.peer().nodes()) {
            Process du = new ProcessBuilder("du", "-sk", node.directory().toString()).start();
            kibibytes += Long.parseLong(
                    new String(du.getInputStream().readAllBytes(), StandardCharsets.UTF_8).replaceAll("(?s)\\s.*", ""));
            du.waitFor();
        }
        return kibibytes * 1024.0;
    }

    private static long liveBytes(Round round) throws ExecutionException, InterruptedException {
        List<Integer> brokers = round.admin().describeCluster().nodes().get().stream()
                .map(node -> node.id())
                .toList();
        return round.admin().describeLogDirs(brokers).allDescriptions().get().values().stream()
                .flatMap(directories -> directories.values().stream())
                .flatMap(directory -> directory.replicaInfos().values().stream())
                .mapToLong(replica -> replica.size())
                .sum();
    }

    private static void awaitAllPartitions(Round round, String topic, Node node) throws InterruptedException {
        String[] address = node.address().split(":", 2);
        Led all = new Led(
                new InetSocketAddress(address[0], Integer.parseInt(address[1])),
                topic,
                IntStream.range(0, PARTITIONS).boxed().toList());
        long deadline = System.nanoTime() + START_TIMEOUT.toNanos();
        while (!PrebuiltProducer.allTakeABatch(all)) {
            if (System.nanoTime() > deadline) {
                throw new IllegalStateException(round.peer().name() + " has not come back within " + START_TIMEOUT);
            }
            Thread.sleep(20);
        }
    }

    @Override
    public String title() {
        return title;
    }

    @Override
    public boolean dependsOnSync() {
        return false;
    }

    @Override
    public boolean usesPrebuiltBatches() {
        return true;
    }

    @Override
    public boolean needsQuickRetention() {
        return this == MIXED_RETENTION;
    }
}
