package io.gokafka.api.request;

import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Describes the state of the cluster's backups and its last restore, without contacting the object store. */
public record DescribeBackups() implements Request<DescribeBackups.Result> {
    @Override
    public Destination.AnyBroker destination() {
        return new Destination.AnyBroker();
    }

    /** The stage of a restore. */
    public enum Stage {
        /** The topics exist, but cannot be read or written yet. */
        RUNNING,
        /** The topics are complete and being served. */
        DONE,
        /** The topics were deleted. */
        CANCELLED
    }

    /**
     * The progress of a backup or restore.
     *
     * @param bytes the bytes copied so far
     * @param totalBytes the total bytes to copy; 0 while unknown
     * @param problem what is blocking it; empty if nothing is
     * @param needsOperator whether the problem persists until an operator acts
     */
    public record Progress(long bytes, long totalBytes, String problem, boolean needsOperator) {}

    /**
     * A restore.
     *
     * @param id the ID from {@link RestoreBackup}
     * @param backup the backup's ID
     * @param stage whether the restore is running, done or canceled
     * @param progress the progress of a running restore
     * @param notes what differs from the backup
     */
    public record Restore(UUID id, String backup, Stage stage, Progress progress, List<String> notes) {
        public Restore {
            notes = List.copyOf(notes);
        }
    }

    /**
     * The state of backups and restores.
     *
     * @param status the same status that {@link DescribeStatus} reports
     * @param answeredTicket the highest ticket up to which all requested backups have finished
     * @param goodTicket the highest ticket that was issued before the last successful backup began
     * @param running the backup in progress
     * @param restore the running or most recent restore
     * @param pausedTopics the restored topics whose retention is paused
     */
    public record Result(
            BackupStatus status,
            long answeredTicket,
            long goodTicket,
            Optional<Progress> running,
            Optional<Restore> restore,
            List<String> pausedTopics)
            implements Response {
        public Result {
            pausedTopics = List.copyOf(pausedTopics);
        }
    }
}
