package io.gokafka.api.request;

import java.util.Map;

/**
 * Changes the responding broker's log levels until it restarts. The changes are applied atomically.
 *
 * @param levels the new levels, keyed by logger: {@code root}, or a package or class under {@code io.gokafka} or {@code org.jgroups}. A
 *     level is {@code error}, {@code warn}, {@code info}, {@code debug} or {@code trace}, and {@code default} undoes a change. An empty map
 *     only queries the levels
 * @param validateOnly whether to validate the request without applying it
 */
public record AlterLogLevels(Map<String, String> levels, boolean validateOnly)
        implements Request<AlterLogLevels.Result> {
    public AlterLogLevels {
        levels = Copies.of(levels);
    }

    @Override
    public Destination.ChosenBroker destination() {
        return new Destination.ChosenBroker();
    }

    /** The resulting levels of {@code root}, gokafka's packages and every logger that was changed. */
    public record Result(Map<String, String> levels) implements Response {
        public Result {
            levels = Copies.of(levels);
        }
    }
}
