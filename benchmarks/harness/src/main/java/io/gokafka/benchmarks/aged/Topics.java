package io.gokafka.benchmarks.aged;

import io.gokafka.api.record.RecordBatchBuilder;
import io.gokafka.benchmarks.compare.Led;
import io.gokafka.benchmarks.compare.PrebuiltProducer;
import io.gokafka.benchmarks.compare.RawConnection;
import io.gokafka.benchmarks.peer.Peer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.config.ConfigResource;

/** The 2,000 partitions of an aged broker, and their records: ten bulk topics, ten quiet topics and a table of unique keys. For one thread. */
final class Topics {
    private static final int TOPICS = 10;
    private static final int PARTITIONS = 100;
    private static final int BULK_RECORD_BYTES = 50_000;
    private static final int QUIET_RECORD_BYTES = 200;
    private static final int TABLE_RECORDS = 100;
    private static final int TABLE_RECORD_BYTES = 500;
    private static final long MIN_SEGMENT_BYTES = 1 << 20;

    // The next four are multiples of a partition's average size. The segments differ, so that the topics expire at
    // different times.
    private static final double RETENTION = 0.7;
    private static final double SMALLEST_SEGMENT = 0.35;
    private static final double SEGMENT_STEP = 0.05;
    private static final double WRITTEN = 1.6;

    private final Peer peer;
    private final long partitionBytes;
    private final List<Led> bulk = new ArrayList<>();
    private final List<Led> quiet = new ArrayList<>();
    private final Led table;
    private long keys;

    /** @param keptBytes about what retention keeps */
    Topics(Peer peer, long keptBytes) {
        this.peer = peer;
        this.partitionBytes = keptBytes / (TOPICS * PARTITIONS);
        String[] address = peer.bootstrap().split(":", 2);
        InetSocketAddress broker = new InetSocketAddress(address[0], Integer.parseInt(address[1]));
        List<Integer> partitions = IntStream.range(0, PARTITIONS).boxed().toList();
        for (int i = 0; i < TOPICS; i++) {
            bulk.add(new Led(broker, "bulk-" + i, partitions));
            quiet.add(new Led(broker, "quiet-" + i, i == 0 ? partitions.subList(0, PARTITIONS - 1) : partitions));
        }
        this.table = new Led(broker, "table", List.of(0));
    }

    void create() throws ExecutionException, InterruptedException {
        try (Admin admin = Admin.create(peer.client())) {
            create(admin, table, Map.of("segment.bytes", size(1)));
            for (int i = 0; i < TOPICS; i++) {
                create(
                        admin,
                        bulk.get(i),
                        Map.of(
                                "retention.bytes",
                                size(RETENTION),
                                "segment.bytes",
                                size(SMALLEST_SEGMENT + i * SEGMENT_STEP)));
                create(admin, quiet.get(i), Map.of());
            }
        }
    }

    private String size(double multiple) {
        return Long.toString(Math.max(MIN_SEGMENT_BYTES, (long) (multiple * partitionBytes)));
    }

    private static void create(Admin admin, Led topic, Map<String, String> configs)
            throws ExecutionException, InterruptedException {
        admin.createTopics(
                        List.of(new NewTopic(topic.topic(), topic.partitions().size(), (short) 1).configs(configs)))
                .all()
                .get();
    }

    /** Writes until retention has deleted from each bulk partition. Each quiet batch lies between bulk batches. Returns the bytes. */
    long fill() throws IOException {
        ByteBuffer large = PrebuiltProducer.batch(1, BULK_RECORD_BYTES);
        ByteBuffer small = PrebuiltProducer.batch(1, QUIET_RECORD_BYTES);
        List<MixedRequest> requests = IntStream.range(0, TOPICS)
                .mapToObj(i -> MixedRequest.of(bulk.get(i), large, quiet.get(i), small))
                .toList();
        long bytes = 0;
        try (RawConnection connection = new RawConnection(table)) {
            for (long each = 0; each < WRITTEN * partitionBytes; each += large.remaining()) {
                for (MixedRequest request : requests) {
                    ByteBuffer rows = newKeys();
                    bytes += request.send(connection)
                            + (long) PrebuiltProducer.sendOnce(connection, table, rows) * rows.remaining();
                }
            }
        }
        return bytes;
    }

    private ByteBuffer newKeys() {
        RecordBatchBuilder builder = new RecordBatchBuilder(2 * TABLE_RECORDS * TABLE_RECORD_BYTES);
        for (int i = 0; i < TABLE_RECORDS; i++) {
            builder.append(
                    System.currentTimeMillis(),
                    Long.toString(keys++).getBytes(StandardCharsets.UTF_8),
                    new byte[TABLE_RECORD_BYTES],
                    List.of());
        }
        return builder.build().buffer();
    }

    long tableBytes() {
        return keys * TABLE_RECORD_BYTES;
    }

    /** The table is compacted only from now on, so that the compaction can be counted alone. */
    void compactTable() throws ExecutionException, InterruptedException {
        try (Admin admin = Admin.create(peer.client())) {
            admin.incrementalAlterConfigs(Map.of(
                            new ConfigResource(ConfigResource.Type.TOPIC, table.topic()),
                            List.of(new AlterConfigOp(
                                    new ConfigEntry("cleanup.policy", "compact"), AlterConfigOp.OpType.SET))))
                    .all()
                    .get();
        }
    }

    List<Led> bulk() {
        return bulk;
    }

    List<Led> quiet() {
        return quiet;
    }

    /** The bytes that the partitions have now. */
    long keptBytes() throws ExecutionException, InterruptedException {
        try (Admin admin = Admin.create(peer.client())) {
            int broker = admin.describeCluster().nodes().get().iterator().next().id();
            return admin.describeLogDirs(List.of(broker)).allDescriptions().get().values().stream()
                    .flatMap(directories -> directories.values().stream())
                    .flatMap(directory -> directory.replicaInfos().values().stream())
                    .mapToLong(replica -> replica.size())
                    .sum();
        }
    }

    /** Whether each partition of a topic accepts a small record now. */
    static boolean accepts(Led topic) {
        try (RawConnection connection = new RawConnection(topic)) {
            return PrebuiltProducer.sendOnce(connection, topic, PrebuiltProducer.batch(1, QUIET_RECORD_BYTES))
                    == topic.partitions().size();
        } catch (IOException | IllegalStateException _) {
            return false;
        }
    }
}
