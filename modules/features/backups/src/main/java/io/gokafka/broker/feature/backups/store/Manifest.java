package io.gokafka.broker.feature.backups.store;

import io.gokafka.api.request.Backup;
import io.gokafka.api.security.ScramCredential;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Describes one backup: a consistent cut of the cluster. Immutable.
 *
 * @param clusterId the ID that clients see
 * @param level the cluster's feature level
 * @param settings the cluster-wide dynamic settings
 * @param users credentials by username; empty for a user whose deletion is remembered
 * @param states the exported parts of each feature's state, by kind
 * @param omissions what a partial backup is missing
 * @param excluded the topics that a setting excluded
 */
public record Manifest(
        Backup summary,
        String clusterId,
        int level,
        List<Topic> topics,
        Map<String, String> settings,
        Map<String, List<ScramCredential>> users,
        Map<String, Map<String, byte[]>> states,
        List<Omission> omissions,
        List<String> excluded) {
    /** A manifest without omissions or exclusions. */
    public Manifest(
            Backup summary,
            String clusterId,
            int level,
            List<Topic> topics,
            Map<String, String> settings,
            Map<String, List<ScramCredential>> users,
            Map<String, Map<String, byte[]>> states) {
        this(summary, clusterId, level, topics, settings, users, states, List.of(), List.of());
    }

    /**
     * Something in the cluster that is missing from the backup.
     *
     * @param topic empty if it concerns all topics
     * @param text a sentence without its final period
     * @param lastBackup the ID of the newest backup without this omission, or empty if there is none. Cleanup keeps that backup for as long
     *     as the omission lasts
     */
    public record Omission(String topic, String text, String lastBackup) {}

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
     * @param start the log start offset; the first object may begin before it
     * @param tiered the entries for records in tiered storage
     * @param own the entries for records that backups read from disk
     */
    public record Log(long start, long end, List<LogObject> tiered, List<LogObject> own) {
        /** A log without records. */
        public static final Log EMPTY = new Log(0, 0, List.of(), List.of());

        /** All entries, in offset order. An entry may overlap the previous one. Use {@link ObjectTree} to expand lists. */
        public List<LogObject> objects() {
            return Stream.concat(tiered.stream(), own.stream()).toList();
        }
    }

    /** The entries of all logs. */
    public Stream<LogObject> objects() {
        return objectsOf(topics);
    }

    /** The entries of these topics. */
    public static Stream<LogObject> objectsOf(List<Topic> topics) {
        return topics.stream().flatMap(topic -> topic.logs().stream()).flatMap(log -> log.objects().stream());
    }
}
