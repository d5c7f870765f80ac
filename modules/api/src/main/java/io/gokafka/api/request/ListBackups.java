package io.gokafka.api.request;

import java.util.List;

/**
 * Lists the backups in an object store. Fails with {@code OBJECT_STORE_FAILED}.
 *
 * @param store the URL of an object store; empty for the brokers' {@code object-store}
 */
public record ListBackups(String store) implements Request<ListBackups.Result> {
    @Override
    public Destination.AnyBroker destination() {
        return new Destination.AnyBroker();
    }

    /**
     * The backups.
     *
     * @param backups oldest first
     * @param problems a sentence for each backup that cannot be read
     */
    public record Result(List<Backup> backups, List<String> problems) implements Response {
        public Result {
            backups = List.copyOf(backups);
            problems = List.copyOf(problems);
        }
    }
}
