package io.gokafka.distribution.queues;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.gokafka.distribution.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListGroupsOptions;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.common.TopicPartition;

/** Backs up a cluster whose queues are at rest, restores the backup into one broker, and compares both clusters. */
final class RestoredWorkload {
    private RestoredWorkload() {}

    static void check(TestCluster original, String store, Path directory, String... settings)
            throws IOException, InterruptedException {
        original.run("backups", "create");
        try (TestCluster copy = new TestCluster(Files.createDirectory(directory), settings)) {
            copy.add();
            copy.startAll();
            copy.run("backups", "restore", "latest", "--from", store);
            assertEquals(positions(Brokers.of(original)), positions(Brokers.of(copy)));
            for (List<String> command : List.of(List.of("schemas", "list"), List.of("groups", "settings", "jobs-0"))) {
                assertEquals(original.run(command.toArray(String[]::new)), copy.run(command.toArray(String[]::new)));
            }
            // Retention and compaction go on in the original, and delayed records become due.
            Set<String> before = records(Brokers.of(original));
            before.removeAll(records(Brokers.of(copy)));
            assertEquals(Set.of(), before, "records that the restore lacks");
        }
    }

    private static Map<String, Map<TopicPartition, Long>> positions(Brokers brokers) {
        try (Admin admin = Admin.create(brokers.kafkaConfig(Map.of()))) {
            Map<String, ListShareGroupOffsetsSpec> groups = new TreeMap<>();
            admin.listGroups(ListGroupsOptions.forShareGroups())
                    .all()
                    .toCompletionStage()
                    .toCompletableFuture()
                    .join()
                    .forEach(group -> groups.put(group.groupId(), new ListShareGroupOffsetsSpec()));
            Map<String, Map<TopicPartition, Long>> starts = new TreeMap<>();
            admin.listShareGroupOffsets(groups)
                    .all()
                    .toCompletionStage()
                    .toCompletableFuture()
                    .join()
                    .forEach((group, offsets) ->
                            offsets.forEach((partition, info) -> starts.computeIfAbsent(group, _ -> new HashMap<>())
                                    .put(partition, info == null ? -1 : info.startOffset())));
            assertFalse(starts.isEmpty());
            return starts;
        }
    }

    private static Set<String> records(Brokers brokers) {
        Set<String> all = new HashSet<>();
        try (var consumer = brokers.kafkaConsumer()) {
            consumer.listTopics().forEach((topic, partitions) -> {
                if (!topic.startsWith("__")) {
                    var _ = brokers.read(
                            topic,
                            partitions.size(),
                            each -> all.add(topic + "-" + each.partition() + "@" + each.offset() + " "
                                    + each.timestamp() + " " + Arrays.hashCode(each.value())));
                }
            });
        }
        return all;
    }
}
