package io.gokafka.api.request;

import java.util.List;

/**
 * Reads a backup's objects for a few seconds, and checks them. Fails with {@code UNKNOWN_BACKUP} or {@code OBJECT_STORE_FAILED}.
 *
 * @param backup a backup's id, the number at the id's start, or {@code latest}
 * @param store the URL of an object store; empty for the brokers' {@code object-store}
 * @param from how many objects were checked before
 */
public record VerifyBackup(String backup, String store, int from) implements Request<VerifyBackup.Result> {
    @Override
    public Destination.AnyBroker destination() {
        return new Destination.AnyBroker();
    }

    /**
     * What was checked.
     *
     * @param backup name this backup by its id in the next request
     * @param next how many objects are checked now
     * @param objects how many objects the backup has
     * @param bytes the size of the checked objects, with those of earlier requests
     * @param problems a sentence for each missing or damaged object of this request
     */
    public record Result(Backup backup, int next, int objects, long bytes, List<String> problems) implements Response {
        public Result {
            problems = List.copyOf(problems);
        }
    }
}
