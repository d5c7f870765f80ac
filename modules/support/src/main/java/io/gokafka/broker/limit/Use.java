package io.gokafka.broker.limit;

import io.gokafka.broker.limit.Teams.Team;
import java.util.Map;
import java.util.function.Function;

/** How much of a limit is taken, in the unit of the limit. */
public interface Use {
    /** What all teams hold. Cheap. */
    long total();

    /** What each team holds. A team that holds nothing may be missing. */
    Map<Team, Long> byTeam(Teams teams);

    /** A use whose division among the teams is computed on demand. */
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
