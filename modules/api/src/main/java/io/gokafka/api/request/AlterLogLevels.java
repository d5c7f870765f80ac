package io.gokafka.api.request;

import java.util.Map;

/**
 * Changes what the broker that answers logs, until its next start. All changes are made, or none.
 *
 * @param levels by logger: {@code root}, or a package or class below {@code io.gokafka} or {@code org.jgroups}. A level is {@code error},
 *     {@code warn}, {@code info}, {@code debug} or {@code trace}; {@code default} takes a change back. With none, it only asks
 * @param validateOnly only say whether it could be done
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

    /** The levels afterwards: of {@code root}, of gokafka's packages, and of all loggers that were changed. */
    public record Result(Map<String, String> levels) implements Response {
        public Result {
            levels = Copies.of(levels);
        }
    }
}
