package io.gokafka.raft.builtin;

import io.gokafka.api.BrokerId;
import io.gokafka.api.storage.Snapshot;
import io.gokafka.raft.message.RaftMessage;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.Consumer;

/** Dispatches each message to the part of the replica that handles it. Confined to the group's thread. */
final class MessageHandler {
    private final GroupContext context;
    private final RaftGroup group;
    private final LeaderWatch watch;
    private final SnapshotReceiver snapshotReceiver = new SnapshotReceiver();

    MessageHandler(RaftGroup group, LeaderWatch watch) {
        this.context = group.context();
        this.group = group;
        this.watch = watch;
    }

    void received(BrokerId from, RaftMessage message, ByteBuffer payload) {
        switch (message) {
            case RaftMessage.AppendEntries m -> append(from, m, payload);
            case RaftMessage.InstallSnapshot m -> install(from, m, payload);
            case RaftMessage.AppendAck m -> answered(from, m.term(), l -> l.onAck(from, m));
            case RaftMessage.AppendNack m -> answered(from, m.term(), l -> l.onNack(from, m));
            case RaftMessage.InstallAck m -> ifMyTerm(m.term(), l -> l.onInstallAck(from, m));
            case RaftMessage.VoteRequest m -> group.elections().onVoteRequest(from, m);
            case RaftMessage.VoteResponse m -> {
                group.elections().onVoteResponse(from, m);
                group.uncleanElection().onVoteResponse(from, m);
                context.termState().doubt().onVoteResponse(from, m);
            }
            case RaftMessage.Elected m -> group.elections().onElected(from, m);
            case RaftMessage.LeaderQuery m -> asked(from, m);
            case RaftMessage.LeaderHint m ->
                m.leader().ifPresent(group.elections().search()::askLeader);
            case RaftMessage.Resign m -> resigned(from, m);
            case RaftMessage.Throttled m -> throttled(from, m);
            case RaftMessage.ThrottleDebt m -> context.options().throttle().told(from, m.bytes());
        }
    }

    /**
     * Handles a follower's response, and resumes replication if it comes from a learner that the leader has dropped. That happens when a
     * reopened replica receives messages meant for its closed predecessor: it then follows this leader and never asks for the log.
     */
    private void answered(BrokerId from, long term, Consumer<LeaderState> action) {
        ifMyTerm(term, leading -> {
            if (leading.progressOf(from) == null && !context.logState().voters().contains(from)) {
                context.peers().include(from);
                leading.joined(from);
            } else {
                action.accept(leading);
            }
        });
    }

    /** Handles a response from the leader's own term. One from a later term makes the leader step down (Raft, section 5.1). */
    private void ifMyTerm(long term, Consumer<LeaderState> action) {
        LeaderState leading = group.leading();
        if (leading != null && term > leading.term()) {
            context.termState().enter(term);
            group.stepDown("a replica is in term " + term);
        } else {
            group.ifLeading(term, action);
        }
    }

    private void append(BrokerId from, RaftMessage.AppendEntries append, ByteBuffer payload) {
        watch.heard();
        if (append.term() < context.termState().term()) {
            context.transport()
                    .send(from, new RaftMessage.AppendNack(context.termState().term(), append.seq(), 0));
        } else {
            group.follow(append.term(), from).append(append, payload);
        }
    }

    private void install(BrokerId from, RaftMessage.InstallSnapshot install, ByteBuffer payload) {
        watch.heard(); // or a leader query would restart a long snapshot transfer
        if (install.term() < context.termState().term()) {
            context.transport()
                    .send(from, new RaftMessage.AppendNack(context.termState().term(), install.seq(), 0));
            return;
        }
        FollowerState now = group.follow(install.term(), from);
        snapshotReceiver.take(install, payload).ifPresent(snapshot -> install(now, install.head(), snapshot));
        context.transport()
                .send(
                        from,
                        new RaftMessage.InstallAck(
                                context.termState().term(), install.seq(), snapshotReceiver.received()));
    }

    private void install(FollowerState following, RaftMessage.InstallSnapshot.Head head, Snapshot snapshot) {
        long before = head.firstIndex() - 1;
        if (context.logState().termAt(before) == head.previousTerm()) {
            return; // the logs match here, so the local log stays
        }
        boolean news = snapshot.index() >= context.snapshots().index();
        if (news) {
            // Snapshot first: a crash before the reset only makes the leader resend. A reset first would leave a gap.
            context.snapshots().store(snapshot);
        }
        context.logState()
                .reset(
                        head.firstIndex(),
                        head.startOffset(),
                        head.previousTerm(),
                        context.termState().term(),
                        context.syncer());
        context.peers().votersMayHaveChanged();
        following.installed();
        if (news) {
            context.options().listener().onSnapshot(snapshot);
        }
    }

    /** Ignores the term, because the bytes use bandwidth either way. */
    private void throttled(BrokerId from, RaftMessage.Throttled notice) {
        long debt = context.options().throttle().received(notice.bytes(), notice.forced());
        context.transport().send(from, new RaftMessage.ThrottleDebt(notice.term(), debt));
    }

    private void asked(BrokerId from, RaftMessage.LeaderQuery query) {
        group.elections().opened(from);
        if (context.termState().leader().filter(from::equals).isPresent()) {
            group.leaderGone(from); // a leader would not ask
        }
        LeaderState leading = group.leading();
        if (leading != null) {
            context.peers().include(from);
            leading.asked(from);
        } else {
            if (query.term() > 0) { // a replica in term 0 knows no leader
                context.transport()
                        .send(from, new RaftMessage.Resign(context.termState().term(), false));
            }
            group.liveLeader()
                    .ifPresent(l -> context.transport()
                            .send(
                                    from,
                                    new RaftMessage.LeaderHint(
                                            context.termState().term(), Optional.of(l))));
        }
    }

    private void resigned(BrokerId from, RaftMessage.Resign resign) {
        LeaderState leading = resign.leaves() ? group.leading() : null;
        if (leading != null) {
            leading.joined(from); // the replica may come back without the entries that it acknowledged
        }
        if (leading != null && !context.logState().voters().contains(from)) {
            leading.letGo(from);
        }
        if (context.termState().leader().filter(from::equals).isPresent()) {
            group.leaderGone(from);
        }
    }
}
