package io.gokafka.consensus.jgroups;

import io.gokafka.api.BrokerId;
import io.gokafka.raft.message.RaftMessage;
import io.gokafka.raft.replica.BrokerThrottle;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jgroups.Message;
import org.jgroups.protocols.raft.AppendEntriesResponse;
import org.jgroups.protocols.raft.RaftHeader;

/** Dispatches each incoming message to the library, or to the component that handles its {@link Note}. For the group's thread. */
final class Inbox {
    private final Group group;
    private final StoreLog log;

    Inbox(Group group, StoreLog log) {
        this.group = group;
        this.log = log;
    }

    void receive(BrokerId from, Message message) {
        RaftHeader ofRaft = message.getHeader(GuardedRaft.ID);
        RaftHeader ofElection = message.getHeader(GuardedElection.ID);
        if (ofRaft != null) {
            replication(from, message, ofRaft);
        } else if (ofElection != null) {
            group.election().receive(message, ofElection);
        } else {
            Note.of(message).ifPresent(note -> note(from, note));
        }
        group.observe();
    }

    private void replication(BrokerId from, Message message, RaftHeader header) {
        if (!enter(from, header.currTerm())) {
            return;
        }
        if (header instanceof AppendEntriesResponse) {
            group.followers().answers(from, message.getHeader(Note.HEADER_ID) == null);
        } else {
            group.search().heardFromLeader();
            long purgedBelow = Note.of(message).orElse(null) instanceof Note.Purged(long below) ? below : 0;
            group.raft().follower().nextRequestHas(purgedBelow);
        }
        group.raft().handleUpRequest(message, header);
    }

    /** Enters the sender's term if it is later, and returns whether the terms are equal then. The library ignores an outdated leader. */
    private boolean enter(BrokerId from, long term) {
        group.enterTerm(term);
        boolean isOutdated = term < group.raft().currentTerm();
        if (isOutdated) {
            group.outbox().send(from, group.standing(false));
        }
        return !isOutdated;
    }

    private void note(BrokerId from, Note note) {
        switch (note) {
            case Note.Standing standing -> standing(from, standing);
            case Note.Leaving _ -> leaving(from);
            case Note.Confirm(long term, long round) -> {
                if (enter(from, term) && !log.isBlank()) {
                    group.outbox().send(from, new Note.Confirmed(term, round));
                }
            }
            case Note.Confirmed(long term, long round) -> {
                if (group.leadsIn(term)) {
                    group.confirmations().confirmed(from, round);
                }
            }
            case Note.GoalWanted(long term, long nonce) -> {
                if (group.leadsIn(term)) {
                    group.confirmations().goalWanted(from, nonce);
                }
            }
            case Note.Goal goal -> group.refill().received(goal);
            case Note.ChangeVoters(long term, List<BrokerId> voters) -> {
                if (group.leadsIn(term)) {
                    group.plans().change(voters, new CompletableFuture<>());
                }
            }
            case Note.Common(RaftMessage message) -> common(from, message);
            case Note.Candidacy _, Note.Uncounted _, Note.Purged _ -> {} // only valid on the library's messages
        }
    }

    private void common(BrokerId from, RaftMessage message) {
        BrokerThrottle throttle = group.options().throttle();
        switch (message) {
            case RaftMessage.VoteRequest request ->
                group.outbox().send(from, new Note.Common(group.recovery().preVote(request.term())));
            case RaftMessage.VoteResponse response -> {
                group.recovery().election().onVoteResponse(from, response);
                log.doubt().onVoteResponse(from, response);
            }
            case RaftMessage.Throttled(long term, int bytes, boolean forced) -> {
                long debt = throttle.received(bytes, forced);
                group.outbox().send(from, new Note.Common(new RaftMessage.ThrottleDebt(term, debt)));
            }
            case RaftMessage.ThrottleDebt debt -> throttle.told(from, debt.bytes());
            default -> {} // the library has its own messages for the rest
        }
    }

    private void standing(BrokerId from, Note.Standing standing) {
        group.enterTerm(standing.term());
        long term = group.raft().currentTerm();
        Optional<BrokerId> sender = Optional.of(from);
        if (group.leader().equals(sender)
                && standing.term() == term
                && !standing.leader().equals(sender)) {
            group.forgetLeader();
        }
        if (standing.wantsAnswer() && group.leadsIn(term)) {
            group.followers().asked(from);
        } else if (standing.wantsAnswer()) {
            group.outbox().send(from, group.standing(false));
        }
        group.search().heard(from, standing);
    }

    private void leaving(BrokerId from) {
        if (group.leadsIn(group.raft().currentTerm())) {
            group.followers().left(from);
        } else if (group.leader().equals(Optional.of(from))) {
            group.forgetLeader();
        }
    }
}
