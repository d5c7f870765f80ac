package io.gokafka.api.request;

import java.util.List;

/**
 * Verifies a backup's objects, working for a few seconds per request. Fails with {@code UNKNOWN_BACKUP} or {@code OBJECT_STORE_FAILED}.
 *
 * @param backup a backup's ID, its leading number, or {@code latest}
 * @param store the URL of an object store; empty for the brokers' {@code object-store}
 * @param from the number of objects already verified
 */
public record VerifyBackup(String backup, String store, int from) implements Request<VerifyBackup.Result> {
    @Override
    public Destination.AnyBroker destination() {
        return new Destination.AnyBroker();
    }

    /**
     * The progress so far.
     *
     * @param backup the backup, whose ID to use in the next request
     * @param next the number of objects verified so far
     * @param objects the total number of objects in the backup
     * @param bytes the size of the objects verified so far, including by earlier requests
     * @param problems a sentence for each missing or corrupt object that this request found
     */
    public record Result(Backup backup, int next, int objects, long bytes, List<String> problems) implements Response {
        public Result {
            problems = List.copyOf(problems);
        }
    }
}
