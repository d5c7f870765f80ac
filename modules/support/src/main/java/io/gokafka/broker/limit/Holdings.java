package io.gokafka.broker.limit;

import io.gokafka.broker.limit.Teams.Team;
import java.util.HashMap;
import java.util.Map;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Counts how much of a limit each name holds. The totals by team are computed on first request, and recomputed when the ACLs change.
 *
 * <p>Thread-safe. No other lock is taken while this object's lock is held.
 */
public final class Holdings implements Use {
    /** Beyond this many totals, further teams without an ACL count as {@link Teams#OTHERS}. */
    static final int MAX_SUMS = 1_000;

    private static final class Sum {
        private long amount;
        private long names;
    }

    private final Map<String, Long> amounts = new HashMap<>();

    /** An empty total is kept, so that a name is always subtracted from the total that it was added to. */
    private final Map<Team, Sum> sums = new HashMap<>();

    private @Nullable Teams summedFor;
    private long totalWhenSummed;
    private volatile long total;

    /** Creates an empty instance. */
    public Holdings() {}

    /** Adds to a name's amount, or subtracts if {@code change} is negative. A name that holds nothing uses no memory. */
    public synchronized void add(String name, long change) {
        if (change == 0) {
            return;
        }
        int namesBefore = amounts.size();
        amounts.merge(name, change, (held, more) -> held + more == 0 ? null : held + more);
        total += change;
        if (total < totalWhenSummed / 2) {
            summedFor = null;
        }
        if (summedFor != null) {
            addToSum(summedFor.of(name), change, amounts.size() - namesBefore);
        }
    }

    /** Forgets all names. */
    public synchronized void clear() {
        amounts.clear();
        summedFor = null;
        total = 0;
    }

    @Override
    public long total() {
        return total;
    }

    @Override
    public Map<Team, Long> byTeam(Teams teams) {
        return read(teams, sum -> sum.amount);
    }

    /** How many names of each team hold something. */
    public Map<Team, Long> namesByTeam(Teams teams) {
        return read(teams, sum -> sum.names);
    }

    private synchronized Map<Team, Long> read(Teams teams, ToLongFunction<Sum> figure) {
        if (!teams.equals(summedFor)) {
            sums.clear();
            amounts.forEach((name, amount) -> addToSum(teams.of(name), amount, 1));
            summedFor = teams;
            totalWhenSummed = total;
        }
        Map<Team, Long> stats = HashMap.newHashMap(sums.size());
        sums.forEach((team, sum) -> stats.put(team, figure.applyAsLong(sum)));
        return stats;
    }

    private void addToSum(Team team, long amount, int names) {
        boolean hasOwnSum = team.hasAcl() || sums.size() < MAX_SUMS || sums.containsKey(team);
        Sum sum = sums.computeIfAbsent(hasOwnSum ? team : Teams.OTHERS, _ -> new Sum());
        sum.amount += amount;
        sum.names += names;
    }
}
