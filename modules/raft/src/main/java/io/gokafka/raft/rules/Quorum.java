package io.gokafka.raft.rules;

import io.gokafka.api.BrokerId;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/** Majorities of the voters of a group. Only voters count, whoever else is reachable. */
public final class Quorum {
    private Quorum() {}

    /** How many voters are a majority. */
    public static int size(Collection<BrokerId> voters) {
        return voters.size() / 2 + 1;
    }

    /** Whether a majority of the voters passes a test. */
    public static boolean isMajority(Collection<BrokerId> voters, Predicate<BrokerId> test) {
        return count(voters, test) >= size(voters);
    }

    /** Whether every majority includes a voter that passes a test. Half of an even number of voters is enough for that. */
    public static boolean isBlocking(Collection<BrokerId> voters, Predicate<BrokerId> test) {
        return count(voters, test) >= voters.size() - size(voters) + 1;
    }

    private static int count(Collection<BrokerId> voters, Predicate<BrokerId> test) {
        int passed = 0;
        for (BrokerId voter : voters) {
            passed += test.test(voter) ? 1 : 0;
        }
        return passed;
    }

    /** The highest value that a majority of the voters has reached. */
    public static long reachedByMajority(List<BrokerId> voters, ToLongFunction<BrokerId> value) {
        long[] values = new long[voters.size()];
        for (int i = 0; i < values.length; i++) {
            values[i] = value.applyAsLong(voters.get(i));
        }
        Arrays.sort(values);
        return values[values.length - size(voters)];
    }

    /**
     * The leader's new commit index: the highest index that a majority has durable, once that index is of the leader's own term. Counting replicas of
     * earlier terms' entries is not enough (Raft, section 5.4.2 and figure 8).
     *
     * @param voters the voters in force
     * @param durable the index up to which each voter is known to have the leader's log on disk
     * @param termStart index of the first entry of the leader's term
     * @param commit the commit index so far
     */
    public static long commitIndex(
            List<BrokerId> voters, ToLongFunction<BrokerId> durable, long termStart, long commit) {
        long reached = reachedByMajority(voters, durable);
        return reached >= termStart ? Math.max(reached, commit) : commit;
    }
}
