package io.gokafka.raft.builtin;

import io.gokafka.api.BrokerId;
import io.gokafka.raft.rules.Quorum;
import java.util.List;
import java.util.Optional;

/**
 * How to react to a change in the group's view. This is the logic of JGroups-raft's {@code ELECTION} as a pure function, and a test
 * compares the two. The view's first member coordinates elections, and a lost majority is reported only once.
 */
public enum ViewDecision {
    /** No action is needed. */
    NOTHING,
    /** This replica should hold an election. */
    ELECT,
    /** A majority of the voters is unreachable. */
    MAJORITY_LOST;

    /**
     * A member of a view.
     *
     * @param broker the broker
     * @param incarnation identifies one start of the broker
     */
    public record Member(BrokerId broker, Object incarnation) {}

    /**
     * The state of the replica that makes the decision.
     *
     * @param self the replica's incarnation in views
     * @param voters the voters in force
     * @param leads whether the replica leads
     * @param leader the incarnation of the known leader
     */
    public record Observer(Object self, List<BrokerId> voters, boolean leads, Optional<Object> leader) {}

    /**
     * Decides how to react to a new view.
     *
     * @param before the view so far, in the order of preference; empty before the first
     * @param now the new view
     */
    public static ViewDecision of(Optional<List<Member>> before, List<Member> now, Observer observer) {
        int majority = Quorum.size(observer.voters());
        boolean hadMajority = before.isPresent() && votersIn(before.get(), observer) >= majority;
        boolean hasMajority = votersIn(now, observer) >= majority;
        if (hadMajority && !hasMajority) {
            return MAJORITY_LOST;
        }
        boolean reached = hasMajority && !hadMajority;
        boolean leaderLeft = observer.leader().filter(l -> !contains(now, l)).isPresent();
        boolean isDue = reached || leaderLeft || (hasMajority && isOrphaned(before, now, observer));
        return isDue && isFirst(now, observer) ? ELECT : NOTHING;
    }

    /** Whether the view has a new first member and no known leader. */
    private static boolean isOrphaned(Optional<List<Member>> before, List<Member> now, Observer observer) {
        boolean newFirst = before.isEmpty() || !first(before.get()).equals(first(now));
        return newFirst && !observer.leads() && observer.leader().isEmpty();
    }

    /** Uses no stream, because all groups of a broker run this for each view. */
    private static int votersIn(List<Member> view, Observer observer) {
        int voters = 0;
        for (Member member : view) {
            voters += observer.voters().contains(member.broker()) ? 1 : 0;
        }
        return voters;
    }

    private static boolean contains(List<Member> view, Object incarnation) {
        for (Member member : view) {
            if (member.incarnation().equals(incarnation)) {
                return true;
            }
        }
        return false;
    }

    private static boolean isFirst(List<Member> view, Observer observer) {
        return first(view).filter(observer.self()::equals).isPresent();
    }

    private static Optional<Object> first(List<Member> view) {
        return view.isEmpty() ? Optional.empty() : Optional.of(view.getFirst().incarnation());
    }
}
