package io.gokafka.api.request;

import java.util.List;
import java.util.UUID;

/**
 * Starts restoring a backup's topics with their original offsets. {@link DescribeBackups} reports the progress. A rejected request changes
 * nothing, and fails with {@code UNKNOWN_BACKUP}, {@code OBJECT_STORE_FAILED}, {@code TOPIC_EXISTS} or {@code INVALID_REQUEST} (for
 * example, if there is too little disk space).
 *
 * @param id chosen by the client, which makes the request idempotent
 * @param backup a backup's ID, its leading number, or {@code latest}
 * @param store the URL of an object store; empty for the brokers' {@code object-store}
 * @param topics the topics to restore; empty for all topics, along with settings, users, ACLs and quotas
 * @param newName a new name, if a single topic is restored; empty to keep the names. A renamed topic gets no group offsets
 * @param replicationFactor 0 to keep each topic's own. A cluster with fewer brokers adds the replicas as brokers join
 * @param skipsGroups whether to leave out groups and queues
 * @param skipsSchemas whether to leave out schemas
 * @param excludedTopics the topics to leave out when restoring all topics
 * @param skipsMissing whether to continue despite missing or corrupt objects, and despite what a partial backup lacks
 * @param replaces whether to replace existing topics, after a new backup has saved their records. Groups with active members then get the
 *     backup's offsets too
 */
public record RestoreBackup(
        UUID id,
        String backup,
        String store,
        List<String> topics,
        String newName,
        int replicationFactor,
        boolean skipsGroups,
        boolean skipsSchemas,
        List<String> excludedTopics,
        boolean skipsMissing,
        boolean replaces)
        implements Request<RestoreBackup.Result> {
    public RestoreBackup {
        topics = List.copyOf(topics);
        excludedTopics = List.copyOf(excludedTopics);
    }

    /** A restore that excludes no topic, skips no object and replaces no topic. */
    public RestoreBackup(
            UUID id,
            String backup,
            String store,
            List<String> topics,
            String newName,
            int replicationFactor,
            boolean skipsGroups,
            boolean skipsSchemas) {
        this(id, backup, store, topics, newName, replicationFactor, skipsGroups, skipsSchemas, List.of(), false, false);
    }

    /** A copy with a different backup or store. */
    public RestoreBackup withSource(String otherBackup, String otherStore) {
        return new RestoreBackup(
                id,
                otherBackup,
                otherStore,
                topics,
                newName,
                replicationFactor,
                skipsGroups,
                skipsSchemas,
                excludedTopics,
                skipsMissing,
                replaces);
    }

    /** Whether the request excludes topics, skips missing data or replaces topics. */
    public boolean hasExtendedOptions() {
        return !excludedTopics.isEmpty() || skipsMissing || replaces;
    }

    @Override
    public Destination.AnyBroker destination() {
        return new Destination.AnyBroker();
    }

    /**
     * The restore has started, and survives a broker failure.
     *
     * @param backup the backup being restored
     */
    public record Result(Backup backup) implements Response {}
}
