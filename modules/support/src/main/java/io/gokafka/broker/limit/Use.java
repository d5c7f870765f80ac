package io.gokafka.broker.limit;

import io.gokafka.broker.limit.Teams.Team;
import java.util.Map;
import java.util.function.Function;

/** The usage of a limit, in the limit's unit. */
public interface Use {
    /** What all teams hold. Cheap. */
    long total();

    /** What each team holds. A team that holds nothing may be missing. */
    Map<Team, Long> byTeam(Teams teams);

    /** A usage whose breakdown by team is computed on demand. */
    static Use of(long total, Function<Teams, Map<Team, Long>> byTeam) {
        return new Use() {
            @Override
            public long total() {
                return total;
            }

            @Override
            public Map<Team, Long> byTeam(Teams teams) {
                return byTeam.apply(teams);
            }
        };
    }
}
