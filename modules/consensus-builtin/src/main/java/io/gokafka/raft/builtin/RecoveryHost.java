package io.gokafka.raft.builtin;

import io.gokafka.api.BrokerId;
import io.gokafka.raft.message.RaftMessage;
import io.gokafka.raft.replica.Doubt;
import io.gokafka.raft.replica.UncleanElection;
import io.gokafka.raft.rules.VoteRules;
import java.time.Duration;
import java.util.Collection;
import java.util.List;

/** The built-in engine's side of an {@link UncleanElection} and of a {@link Doubt}. Confined to the group's thread. */
record RecoveryHost(GroupContext context, RoleChanges roles, Elections elections)
        implements UncleanElection.Host, Doubt.Host {
    UncleanElection newElection() {
        return new UncleanElection(
                context.self(), context.options().spec(), context.settings().voteTimeout(), this);
    }

    @Override
    public Collection<BrokerId> reachable() {
        return context.transport().reachable();
    }

    @Override
    public long term() {
        return context.termState().term();
    }

    @Override
    public List<BrokerId> voters() {
        return context.logState().voters();
    }

    @Override
    public boolean hasLeader() {
        return roles.leads() || roles.liveLeader().isPresent();
    }

    @Override
    public RaftMessage.VoteResponse preVote(long term) {
        return elections.answer(context.self(), VoteRules.Kind.PRE_VOTE, term);
    }

    @Override
    public void send(BrokerId to, RaftMessage message) {
        context.transport().send(to, message);
    }

    @Override
    public long now() {
        return context.now();
    }

    @Override
    public void after(Duration delay, Runnable task) {
        context.after(delay, task);
    }

    @Override
    public void electSoon() {
        elections.retryLater();
    }

    @Override
    public void enterTerm(long term) {
        context.termState().enter(term);
        roles.stepDown("the replica has compared its log with those of all voters");
    }

    @Override
    public void sync() {
        context.syncNow();
    }

    @Override
    public void leadAlone(long term) {
        roles.leadAlone(term);
    }
}
