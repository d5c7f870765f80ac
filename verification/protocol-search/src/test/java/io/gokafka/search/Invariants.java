package io.gokafka.search;

import io.gokafka.api.BrokerId;
import java.util.List;
import java.util.Optional;

/** What must hold after each step (Raft, figure 3). These checks use no rule of the engine. */
final class Invariants {
    private Invariants() {}

    /** The violation that a step of one replica has caused, if any. */
    @SuppressWarnings("ReferenceEquality") // Replicas makes one object of equal statuses
    static Optional<String> check(GroupState before, GroupState now, int replica) {
        if (before.status(replica) == now.status(replica)) {
            return Optional.empty();
        }
        return oneLeaderPerTerm(before, now.status(replica), replica)
                .or(() -> logsMatch(now, replica))
                .or(() -> leadersHaveCommitted(now))
                .or(() -> commitsAgree(now, replica))
                .or(() -> termIsTaken(before.status(replica), now, replica))
                .or(() -> electableHaveCommitted(now))
                .or(() -> now.status(replica).fault().map(fault -> Names.of(replica) + " " + fault));
    }

    private static Optional<String> oneLeaderPerTerm(GroupState before, Status now, int replica) {
        return History.beginsToLead(before.status(replica), now)
                        && before.history().hadLeader(now.term())
                ? Optional.of(Names.of(replica) + " begins to lead term " + now.term() + ", which has had a leader")
                : Optional.empty();
    }

    private static Optional<String> logsMatch(GroupState state, int replica) {
        List<Entry> log = state.status(replica).log();
        for (int peer = 0; peer < state.replicas().size(); peer++) {
            List<Entry> other = state.status(peer).log();
            boolean differ = false;
            for (int i = 0; i < Math.min(log.size(), other.size()); i++) {
                differ |= !log.get(i).equals(other.get(i));
                if (differ && log.get(i).term() == other.get(i).term()) {
                    return Optional.of("the logs of " + Names.of(replica) + " and " + Names.of(peer)
                            + " have the same term at index " + (i + 1) + ", but differ up to there");
                }
            }
        }
        return Optional.empty();
    }

    private static Optional<String> leadersHaveCommitted(GroupState state) {
        List<History.Commit> committed = state.history().committed();
        for (int replica = 0; replica < state.replicas().size(); replica++) {
            Status status = state.status(replica);
            for (int i = 0; status.leads() && i < committed.size(); i++) {
                if (committed.get(i).term() <= status.term() && !has(status, i, committed)) {
                    return Optional.of(Names.of(replica) + " leads term " + status.term()
                            + " without the committed entry " + committed.get(i).entry() + " at index " + (i + 1));
                }
            }
        }
        return Optional.empty();
    }

    private static Optional<String> commitsAgree(GroupState state, int replica) {
        Status status = state.status(replica);
        for (int i = 0; i < status.commit(); i++) {
            if (!has(status, i, state.history().committed())) {
                return Optional.of(Names.of(replica) + " commits index " + (i + 1)
                        + " without the entry that was committed there");
            }
        }
        return Optional.empty();
    }

    /** Looks one election ahead for a second leader of a term. */
    private static Optional<String> termIsTaken(Status before, GroupState state, int replica) {
        Status leader = state.status(replica);
        if (!History.beginsToLead(before, leader)) {
            return Optional.empty();
        }
        List<BrokerId> voters = before.syncedVoters(List.of());
        long unused = voters.stream()
                .map(id -> state.status(Names.number(id)))
                .filter(voter -> !voter.isBlank() && voter.vote().term() < leader.term())
                .count();
        return 2 * unused > voters.size()
                ? Optional.of(Names.of(replica) + " leads term " + leader.term()
                        + ", but a majority could still elect another leader in that term")
                : Optional.empty();
    }

    /** Looks one election ahead, as after a crash of all replicas. So no scenario needs a last crash and election to show a loss. */
    private static Optional<String> electableHaveCommitted(GroupState state) {
        List<History.Commit> committed = state.history().committed();
        for (int replica = 0; replica < state.replicas().size() && !committed.isEmpty(); replica++) {
            Status status = state.status(replica);
            boolean hasAll = status.durable() >= committed.size() && has(status, committed.size() - 1, committed);
            if (!hasAll && isElectable(state, status)) {
                return Optional.of("after a crash of all replicas, " + Names.of(replica)
                        + " could be elected without the committed entry "
                        + committed.getLast().entry() + " at index " + committed.size());
            }
        }
        return Optional.empty();
    }

    private static boolean isElectable(GroupState state, Status candidate) {
        List<BrokerId> voters = candidate.syncedVoters(
                state.history().committed().getFirst().entry().voters());
        int votes = 0;
        for (BrokerId id : voters) {
            Status voter = state.status(Names.number(id));
            votes += !voter.isBlank() && candidate.isSyncedAsFarAs(voter) ? 1 : 0;
        }
        return !candidate.isBlank() && 2 * votes > voters.size();
    }

    private static boolean has(Status status, int position, List<History.Commit> committed) {
        return position < status.log().size()
                && status.log().get(position).equals(committed.get(position).entry());
    }
}
