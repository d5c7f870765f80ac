package io.gokafka.harness.cluster;

import io.gokafka.api.LogId;
import io.gokafka.api.TopicPartition;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.record.RecordBatches;
import io.gokafka.harness.history.ReplicaLog;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The folder that the brokers of a run have as their object store. The brokers reach the folder through a link, which a fault turns away. */
public record TieredStore(Path directory) {
    /** Makes the records of a topic leave the disks within seconds. */
    public static final Map<String, String> TOPIC_CONFIG =
            Map.of("remote.storage.enable", "true", "local.retention.bytes", "0");

    private static final Pattern OBJECT = Pattern.compile("(\\d{20})-(\\d+)-\\d+-\\d+-[0-9a-f]{16}");
    private static final int TRAILER_BYTES = 12;

    /** A file with the batches of a range of offsets. */
    public record Stored(Path file, long from, long end) {}

    /** The folder behind the link. */
    public Path real() {
        return directory.resolve("store");
    }

    private Path link() {
        return directory.resolve("store-link");
    }

    /** Creates the folder, and returns the brokers' settings. */
    public List<String> create() throws IOException {
        Files.createDirectories(real());
        setReachable(true);
        return List.of("object-store=file://" + link(), "tiering-cleanup-interval=2s");
    }

    /** Makes all calls of the store fail, or work again. */
    public void setReachable(boolean isReachable) throws IOException {
        Path next = Files.createSymbolicLink(
                directory.resolve("store-link.new"), isReachable ? real() : directory.resolve("nowhere"));
        Files.move(next, link(), StandardCopyOption.ATOMIC_MOVE);
    }

    /** The objects with batches of all partitions. */
    public List<Stored> all() {
        return below(real());
    }

    private List<Stored> of(LogId log, TopicPartition partition) {
        String id = log.value()
                .substring(log.value().length() - 32)
                .replaceFirst("(.{8})(.{4})(.{4})(.{4})", "$1-$2-$3-$4-");
        return below(real().resolve("tiers/" + id + "/" + partition.partition()));
    }

    private static List<Stored> below(Path folder) {
        try (Stream<Path> tree = Files.exists(folder) ? Files.walk(folder) : Stream.empty()) {
            return tree.sorted()
                    .flatMap(file -> Stream.of(OBJECT.matcher(file.getFileName().toString()))
                            .filter(Matcher::matches)
                            .map(name ->
                                    new Stored(file, Long.parseLong(name.group(1)), Long.parseLong(name.group(2)))))
                    .toList();
        } catch (IOException | UncheckedIOException e) {
            return below(folder); // a broker has deleted a file meanwhile
        }
    }

    /** Why a partition's objects are not exactly one row from the log's start on; empty when they are. */
    public Optional<String> unlistedOrMissing(LogId log, TopicPartition partition, long logStart) {
        long next = -1;
        for (Stored each : of(log, partition)) {
            if (each.end() <= logStart || (next < 0 ? each.from() > logStart : each.from() != next)) {
                return Optional.of(
                        partition + " starts at " + logStart + ", and the store has " + each + " after offset " + next);
            }
            next = each.end();
        }
        return Optional.empty();
    }

    /**
     * Replaces the beginnings of a partition's replicas by the store's batches, up to the latest beginning of a replica. So the rules for replicas
     * judge the whole history.
     */
    public void complete(LogId log, TopicPartition partition, Map<String, List<ReplicaLog>> byNode) throws IOException {
        Optional<ReplicaLog.Entry> first = byNode.values().stream()
                .flatMap(List::stream)
                .filter(each -> each.partition().equals(partition))
                .flatMap(each -> each.entries().stream().limit(1))
                .max(Comparator.comparingLong(ReplicaLog.Entry::index));
        if (first.isEmpty()) {
            return;
        }
        List<RecordBatch> batches = batchesBelow(first.get().offset(), of(log, partition));
        List<ReplicaLog.Entry> before = IntStream.range(0, batches.size())
                .mapToObj(i -> Replicas.entryOf(first.get().index() - batches.size() + i, batches.get(i)))
                .toList();
        byNode.replaceAll((_, logs) -> logs.stream()
                .map(each -> each.partition().equals(partition)
                        ? new ReplicaLog(
                                partition,
                                each.endIndex(),
                                Stream.concat(
                                                before.stream(),
                                                each.entries().stream()
                                                        .filter(entry -> entry.index()
                                                                >= first.get().index()))
                                        .toList())
                        : each)
                .toList());
    }

    private static List<RecordBatch> batchesBelow(long offset, List<Stored> objects) throws IOException {
        NavigableMap<Long, RecordBatch> batches = new TreeMap<>();
        for (Stored each : objects) {
            ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(each.file()));
            int footer = TRAILER_BYTES + bytes.getInt(bytes.limit() - 2 * Integer.BYTES);
            RecordBatches.in(bytes.limit(bytes.limit() - footer))
                    .forEach(batch -> batches.put(batch.baseOffset(), batch));
        }
        return List.copyOf(batches.headMap(offset).values());
    }
}
