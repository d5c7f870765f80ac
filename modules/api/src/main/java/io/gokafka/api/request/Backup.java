package io.gokafka.api.request;

/**
 * A backup in an object store.
 *
 * @param id an increasing sequence number followed by the time
 * @param time the point in time that the backup captures, in milliseconds since the epoch
 * @param topics the number of topics in the backup
 * @param bytes the total size of its records
 * @param uploadedBytes how many of those bytes were not in any earlier backup
 * @param hold how long transaction commits were paused, in milliseconds
 * @param isPartial whether a topic, some records or some of the cluster's state is missing from the backup
 */
public record Backup(String id, long time, int topics, long bytes, long uploadedBytes, long hold, boolean isPartial) {
    /** Describes a complete backup. */
    public Backup(String id, long time, int topics, long bytes, long uploadedBytes, long hold) {
        this(id, time, topics, bytes, uploadedBytes, hold, false);
    }
}
