package io.gokafka.broker.feature.backups.store;

import io.gokafka.api.request.Backup;
import io.gokafka.api.security.ScramCredential;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * One backup: the cluster at one moment. Immutable.
 *
 * @param clusterId the id that clients know
 * @param level the cluster's feature level
 * @param settings what was set for all running brokers
 * @param users by name, the credentials; none for a user whose deletion is remembered
 * @param states by kind, the exported parts of each feature's state
 */
public record Point(
        Backup summary,
        String clusterId,
        int level,
        List<Topic> topics,
        Map<String, String> settings,
        Map<String, List<ScramCredential>> users,
        Map<String, Map<String, byte[]>> states) {
    /** A topic, with a log for each partition. */
    public record Topic(String name, UUID id, int replicationFactor, Map<String, String> configs, List<Log> logs) {
        /** The size of the topic's objects. */
        public long bytes() {
            return logs.stream()
                    .mapToLong(log -> LogObject.bytesOf(log.objects()))
                    .sum();
        }
    }

    /**
     * A partition's records.
     *
     * @param start the log start offset. The first object may begin before this offset
     * @param objects those of tiered storage come first. Each begins at or before the end of the object before; the last ends at {@code end}
     */
    public record Log(long start, long end, List<LogObject> objects) {}

    /** The objects of all logs. */
    public Stream<LogObject> objects() {
        return objectsOf(topics);
    }

    /** The objects of some topics. */
    public static Stream<LogObject> objectsOf(List<Topic> topics) {
        return topics.stream().flatMap(topic -> topic.logs().stream()).flatMap(log -> log.objects().stream());
    }
}
