package io.gokafka.api.request;

import java.util.List;

/**
 * A dry run of a restore, which reports what it would do or fails as it would. It restores nothing and reads no records.
 *
 * @param restore the restore to check
 */
public record CheckRestore(RestoreBackup restore) implements Request<CheckRestore.Result> {
    @Override
    public Destination.AnyBroker destination() {
        return new Destination.AnyBroker();
    }

    /**
     * The restore can start.
     *
     * @param backup the backup that would be restored
     * @param topics the topics, with the names and replication factors that they would get
     * @param groups the number of groups whose offsets would be restored
     * @param notes what would differ from the backup
     */
    public record Result(Backup backup, List<DescribeBackupContent.Topic> topics, int groups, List<String> notes)
            implements Response {
        public Result {
            topics = List.copyOf(topics);
            notes = List.copyOf(notes);
        }
    }
}
