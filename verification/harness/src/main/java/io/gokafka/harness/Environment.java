package io.gokafka.harness;

import io.gokafka.harness.cluster.Layout;
import io.gokafka.harness.cluster.NodeStorage;
import io.gokafka.harness.net.NamespaceNetwork;
import io.gokafka.harness.net.Network;
import io.gokafka.harness.net.ProxyNetwork;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

/**
 * What this machine offers.
 *
 * @param root the folder of the project
 * @param image the folder of the brokers' image
 * @param proxies whether the network is made of proxies
 * @param clock the library that puts clocks off; empty when it cannot be made
 * @param consensus the name of the brokers' consensus plugin
 * @param launcherJvm whether the brokers keep the launcher's heap and compilers
 */
record Environment(
        Path root, Path image, boolean proxies, Optional<Path> clock, String consensus, boolean launcherJvm) {
    static final Path ROOT = Path.of(System.getProperty("gokafka.root", ".")).toAbsolutePath();

    /** Small segments, so that they are rolled; all is read every few seconds, so that damage does not go unnoticed. */
    private static final List<String> SETTINGS = List.of(
            "segment-bytes=1MiB",
            "retention-check-interval=2s",
            "scrub-interval=3s",
            "scrub-rate=32MiB",
            "default-replication-factor=3",
            "auto-create-topics=false", // else a late client would make one anew that was deleted
            "group-initial-rebalance-delay=500ms",
            "group-session-timeout=10s"); // members die all the time, and a run is short

    /** Work that goes by the steady clock is made frequent, as only the wall clock runs fast. Backups are swept 14 times in their retention. */
    private static final List<String> OF_A_YEAR = List.of(
            "retention-check-interval=500ms",
            "compaction-check-interval=500ms",
            "backup-interval=1d",
            "backup-retention=1s",
            "offsets-topic-partitions=3",
            "transactions-topic-partitions=3",
            "share-topic-partitions=1",
            "auto-create-topics=false",
            "group-initial-rebalance-delay=0ms");

    private static final String IN_ROCKSDB = "storage=rocksdb";

    /** Space is freed file by file, and a year's few records would not fill one file of the default size. */
    private static final List<String> SMALL_SHARED_LOG =
            List.of(IN_ROCKSDB, "storage.rocksdb.file-size=256KiB", "storage.rocksdb.max-wal=4MiB");

    /** @throws IllegalArgumentException when the machine has not what the options ask for */
    static Environment of(Options options) {
        if (options.network.equals("namespaces")) {
            requireNamespaces();
        }
        boolean proxies = hasProxies(options);
        if (options.tls && proxies) {
            throw new IllegalArgumentException(
                    "--tls needs network namespaces: proxies tell brokers apart by what they send");
        }
        return new Environment(
                ROOT,
                options.image.toAbsolutePath(),
                proxies,
                Clocks.library(ROOT),
                options.consensus,
                options.launcherJvm);
    }

    /** @throws IllegalArgumentException when this process cannot make network namespaces */
    static void requireNamespaces() {
        if (!Boolean.getBoolean("gokafka.harness.namespaces")) {
            throw new IllegalArgumentException(
                    "no network namespaces: " + System.getProperty("gokafka.harness.obstacle", "start it by ./attack"));
        }
    }

    /** Whether the brokers will stand behind proxies. */
    static boolean hasProxies(Options options) {
        return options.network.equals("proxy") || !Boolean.getBoolean("gokafka.harness.namespaces");
    }

    Network network() throws IOException {
        return proxies ? new ProxyNetwork() : new NamespaceNetwork();
    }

    /** Why there is no better network; nothing when there is none better. */
    static String why() {
        String obstacle = System.getProperty("gokafka.harness.obstacle", "");
        return obstacle.isEmpty() ? "" : ", as " + obstacle;
    }

    /** Whether brokers have clocks that can be set. */
    boolean clocks() {
        return clock.isPresent();
    }

    /** Brokers as users have them, on their defaults. */
    Layout plain(Path folder, IntPredicate inRocksDb) {
        return new Layout(
                image,
                folder,
                List.of("consensus=" + consensus),
                Map.of("GOKAFKA_JVM_OPTS", "-XX:-UsePerfData"),
                number -> inRocksDb.test(number)
                        ? new NodeStorage("rocksdb", List.of(IN_ROCKSDB), false)
                        : new NodeStorage("file", List.of("storage=file"), false));
    }

    /** Brokers with the default settings, whose syncs can be slowed down. */
    Layout forDowntime(Path folder, IntPredicate inRocksDb, Setup setup) {
        Layout plain = plain(folder, inRocksDb);
        return new Layout(image, folder, plain.settings(), shortLived(setup), plain.storages());
    }

    /**
     * The variables of a broker that lives for about a minute. The second compiler usually costs a small machine more than it gives back, but only
     * its code uses the processor's AES instructions.
     */
    private Map<String, String> shortLived(Setup setup) {
        String processors =
                setup.processors() == Setup.OF_THE_MACHINE ? "" : " -XX:ActiveProcessorCount=" + setup.processors();
        Map<String, String> variables = new HashMap<>();
        variables.put(
                "GOKAFKA_JVM_OPTS", "-XX:-UsePerfData" + (launcherJvm ? "" : " -XX:TieredStopAtLevel=1") + processors);
        clock.ifPresent(library -> variables.putAll(Clocks.variables(library, "{clock}")));
        return variables;
    }

    /**
     * Brokers whose clocks can be made to fail, and whose disks can too, with small segments, a small journal and small shared files.
     *
     * @param further settings of all brokers, as {@code key=value}
     */
    Layout layout(Path folder, IntPredicate inRocksDb, Setup setup, List<String> further) {
        NodeStorage files = onFaultyDisk("file", "storage.file.verify-sealed=true", "storage.file.journal=1MiB");
        NodeStorage rocksDb = onFaultyDisk(
                "rocksdb",
                "storage.rocksdb.memory=16MiB",
                "storage.rocksdb.write-buffers=4MiB",
                "storage.rocksdb.max-wal=4MiB",
                "storage.rocksdb.file-size=256KiB");
        Map<String, String> variables = shortLived(setup);
        if (!launcherJvm) {
            variables.put("GOKAFKA_HEAP", "256m");
        }
        return new Layout(
                image,
                folder,
                Stream.of(SETTINGS, List.of("consensus=" + consensus), further)
                        .flatMap(List::stream)
                        .toList(),
                variables,
                number -> inRocksDb.test(number) ? rocksDb : files);
    }

    /**
     * Brokers for {@link YearRun}, with the heap of a container of 256 MiB. Segments, retentions and expirations have their defaults.
     *
     * @throws IllegalArgumentException when the clocks cannot be set
     */
    Layout ageing(Path folder, IntPredicate inRocksDb, List<String> further) {
        Path library = clock.orElseThrow(
                () -> new IllegalArgumentException("--workload year needs Linux and a C compiler: install gcc"));
        Map<String, String> variables = new HashMap<>(Clocks.variables(library, "{clock}"));
        variables.put("GOKAFKA_HEAP", "96m");
        variables.put(
                "GOKAFKA_JVM_OPTS",
                "-XX:-UsePerfData -XX:TieredStopAtLevel=1 -XX:+StartAttachListener"
                        + " -XX:MarkSweepDeadRatio=0" // a full collection leaves no garbage
                        + " -Dgokafka.test.cleanup-grace-seconds=2");
        return new Layout(
                image,
                folder,
                Stream.of(OF_A_YEAR, List.of("consensus=" + consensus), further)
                        .flatMap(List::stream)
                        .toList(),
                variables,
                number -> inRocksDb.test(number)
                        ? new NodeStorage("rocksdb", SMALL_SHARED_LOG, false)
                        : new NodeStorage("file", List.of("storage=file", "storage.file.journal=1MiB"), false));
    }

    private NodeStorage onFaultyDisk(String plugin, String... settings) {
        Stream<String> faulty = Stream.of(
                "storage=faulty",
                "storage.faulty.inner=" + plugin,
                "plugin-dirs=" + root.resolve("verification/storage-faulty/target/plugin"));
        return new NodeStorage(
                plugin, Stream.concat(faulty, Stream.of(settings)).toList(), true);
    }
}
