package io.gokafka.consensus.jgroups;

import io.gokafka.api.BrokerId;
import io.gokafka.raft.message.RaftMessage;
import io.gokafka.raft.replica.Doubt;
import io.gokafka.raft.replica.UncleanElection;
import io.gokafka.raft.rules.LogEnd;
import io.gokafka.raft.rules.VoteRules;
import java.time.Duration;
import java.util.Collection;
import java.util.List;

/**
 * This plugin's side of an {@link UncleanElection} and of a {@link Doubt}. The library cannot elect without a majority, so the term and
 * leader are set directly.
 *
 * <p><b>Threading.</b> For the group's thread.
 */
final class Recovery implements UncleanElection.Host, Doubt.Host {
    private final Group group;
    private final StoreLog log;
    private final UncleanElection election;

    Recovery(Group group, StoreLog log) {
        this.group = group;
        this.log = log;
        election = new UncleanElection(
                group.self(), group.spec(), group.options().settings().voteTimeout(), this);
    }

    UncleanElection election() {
        return election;
    }

    boolean isLeftBehind() {
        return UncleanElection.isLeftBehind(group.spec(), term(), log.bounds().lastTerm());
    }

    void stepDownIfLeftBehind() {
        if (group.raft().isLeader() && isLeftBehind()) {
            group.forgetLeader();
        }
    }

    @Override
    public Collection<BrokerId> reachable() {
        return group.raft().getAddress() == null ? List.of() : group.network().reachable();
    }

    @Override
    public long term() {
        return group.raft().currentTerm();
    }

    @Override
    public List<BrokerId> voters() {
        return log.voters();
    }

    /** An election in progress also counts, because it may produce a leader at any moment. */
    @Override
    public boolean hasLeader() {
        return group.leader().isPresent() || group.election().isOrganizing();
    }

    @Override
    public RaftMessage.VoteResponse preVote(long asked) {
        LogEnd end = new LogEnd(log.bounds().lastTerm(), log.lastAppended());
        return new RaftMessage.VoteResponse(
                term(), asked, VoteRules.Kind.PRE_VOTE, verdict(), end, log.voters(), group.leader());
    }

    private VoteRules.Verdict verdict() {
        if (hasLeader()) {
            return VoteRules.Verdict.LED;
        }
        return log.isBlank() || log.doubt().isOpen() || isLeftBehind()
                ? VoteRules.Verdict.BLANK
                : VoteRules.Verdict.GRANTED;
    }

    @Override
    public void send(BrokerId to, RaftMessage message) {
        group.outbox().send(to, new Note.Common(message));
    }

    @Override
    public long now() {
        return group.now();
    }

    @Override
    public void after(Duration delay, Runnable task) {
        group.after(delay, task);
    }

    @Override
    public void electSoon() {
        group.search().askSoon();
    }

    @Override
    public void enterTerm(long term) {
        group.enterTerm(term);
    }

    @Override
    public void sync() {
        log.flush();
    }

    @Override
    public void leadAlone(long term) {
        GuardedRaft raft = group.raft();
        group.enterTerm(term);
        raft.votedFor(raft.getAddress());
        log.endBlank();
        log.flush();
        group.plans().beginAlone(term);
        raft.setLeaderAndTerm(raft.getAddress(), term);
        group.observe();
        group.publish();
    }
}
