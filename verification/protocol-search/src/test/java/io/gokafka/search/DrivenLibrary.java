package io.gokafka.search;

import io.gokafka.api.BrokerId;
import io.gokafka.consensus.jgroups.LibraryMessages;
import io.gokafka.consensus.jgroups.LibraryProbe;
import io.gokafka.consensus.jgroups.LibraryReplica;
import io.gokafka.consensus.stack.RaftIds;
import io.gokafka.raft.replica.CatchUpBudget;
import io.gokafka.raft.replica.Timers;
import io.gokafka.search.Payload.Kind;
import io.gokafka.tck.storage.Batches;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jgroups.Address;
import org.jgroups.EmptyMessage;
import org.jgroups.Message;
import org.jgroups.protocols.raft.AppendEntriesRequest;
import org.jgroups.protocols.raft.election.LeaderElected;
import org.jgroups.protocols.raft.election.VoteRequest;
import org.jgroups.protocols.raft.election.VoteResponse;
import org.jspecify.annotations.Nullable;

/**
 * Drives a real {@link LibraryReplica}, the library included.
 *
 * <p>The search decides who holds an election, and when. So the questions that a replica without a leader sends by itself are lost, and a
 * replica that answers declines to organise. A message names brokers, not their starts: the receiver gets the addresses of its own view.
 */
final class DrivenLibrary extends DrivenReplica implements io.gokafka.consensus.jgroups.Network, Timers {
    /** So short that the other timeouts of the plugin never come. */
    private static final Duration VOTE_TIMEOUT = Duration.ofNanos(1_000);

    private static final Duration MAX_ELECTION = Duration.ofMillis(1);
    private static final Duration NEW_GROUP_WAIT = Duration.ofSeconds(2);

    private final LibraryReplica replica;
    private final Map<BrokerId, Long> starts = new HashMap<>();
    private boolean isAlone;
    private boolean mayAsk;
    private boolean awaitsAnswers;
    private @Nullable BrokerId questioner;
    private @Nullable Runnable tick;
    private long now;

    DrivenLibrary(int number, Scenario scenario, Disk disk, CatchUpBudget catchUp) {
        super(number, scenario, disk);
        LibraryMessages.register();
        replica = new LibraryReplica(options(this, VOTE_TIMEOUT, catchUp), this, () -> {});
        now += NEW_GROUP_WAIT.toNanos();
        replica.viewChanged();
        run();
    }

    @Override
    LibraryReplica replica() {
        return replica;
    }

    @Override
    long term() {
        return LibraryProbe.term(replica);
    }

    @Override
    boolean leads() {
        return LibraryProbe.leads(replica);
    }

    @Override
    void take(Input input) {
        super.take(input);
        mayAsk = false;
        questioner = null;
        awaitsAnswers &= !knowsLeader() && !LibraryProbe.isOrganizing(replica);
    }

    private boolean knowsLeader() {
        return replica.status().role().leader().isPresent();
    }

    @Override
    void receive(BrokerId from, Payload payload, boolean losesLeader) {
        if (payload.kind() == Kind.PRE_VOTE_REQUEST) {
            if (losesLeader
                    && replica.status()
                            .role()
                            .leader()
                            .filter(known -> !known.equals(from))
                            .isPresent()) {
                loseLeader();
            }
            questioner = from;
        }
        Message message = ((LibraryPayload) payload).read().setSrc(address(from));
        LibraryProbe.mapAddress(
                message, named -> address(RaftIds.brokerOf(named).orElseThrow()));
        replica.received(from, message);
    }

    @Override
    void peerRestarted(BrokerId peer) {
        starts.merge(peer, 1L, Long::sum);
    }

    @Override
    void showView() {
        replica.viewChanged();
    }

    @Override
    void organize() {
        now += MAX_ELECTION.toNanos();
        loseLeader();
        mayAsk = true;
        awaitsAnswers = true;
        showView();
    }

    /** The replica reaches nobody for a moment. */
    private void loseLeader() {
        isAlone = true;
        showView();
        run();
        isAlone = false;
        showView();
        run();
        sent.clear();
    }

    @Override
    void timeOutVote() {
        now += MAX_ELECTION.toNanos();
        awaitsAnswers = false;
        replica.received(self, new EmptyMessage()); // only wakes the replica
    }

    /** A follower with unanswered entries is asked at the second tick. */
    @Override
    void timeOutAppends() {
        for (int ticks = 0; ticks < 2 && tick != null; ticks++) {
            Runnable due = tick;
            tick = null;
            due.run();
            run();
        }
        Set<Sent> distinct = new LinkedHashSet<>(sent);
        sent.clear();
        sent.addAll(distinct);
    }

    @Override
    boolean awaitsVotes() {
        return awaitsAnswers || LibraryProbe.isOrganizing(replica);
    }

    @Override
    long engineFingerprint() {
        return Fingerprint.at(now, this::isCurrent, replica, awaitsAnswers);
    }

    private boolean isCurrent(Address address) {
        return address.equals(address(RaftIds.brokerOf(address).orElseThrow()));
    }

    private Address address(BrokerId broker) {
        return RaftIds.addressOf(broker, starts.getOrDefault(broker, 0L));
    }

    @Override
    public Set<BrokerId> reachable() {
        return isAlone ? Set.of(self) : reachable;
    }

    @Override
    public Optional<Address> addressOf(BrokerId broker) {
        return reachable().contains(broker) ? Optional.of(address(broker)) : Optional.empty();
    }

    @Override
    public void send(Message original) {
        BrokerId to = RaftIds.brokerOf(original.getDest()).orElseThrow();
        Kind kind = kindOf(original, to);
        if (!isCurrent(original.getDest()) || (kind == Kind.PRE_VOTE_REQUEST && !mayAsk)) {
            return;
        }
        Message message = LibraryPayload.of(kind, original).read().setDest(null).setSrc(null);
        LibraryProbe.mapAddress(
                message, named -> RaftIds.addressOf(RaftIds.brokerOf(named).orElseThrow(), 0));
        if (kind == Kind.PRE_VOTE) {
            LibraryProbe.declineToOrganize(message);
        }
        send(to, LibraryPayload.of(kind, message), LibraryProbe.isOnDisk(original, store));
    }

    private Kind kindOf(Message message, BrokerId to) {
        return switch (LibraryProbe.header(message)) {
            case VoteRequest _ -> Kind.VOTE_REQUEST;
            case VoteResponse _ -> Kind.VOTE;
            case LeaderElected _ -> Kind.ELECTED;
            case AppendEntriesRequest _ -> Kind.APPEND;
            case null -> {
                if (LibraryProbe.isQuestion(message)) {
                    yield Kind.PRE_VOTE_REQUEST;
                }
                yield to.equals(questioner) && LibraryProbe.isAnswer(message) ? Kind.PRE_VOTE : Kind.OTHER;
            }
            default -> Kind.OTHER;
        };
    }

    @Override
    public long nanos() {
        return now;
    }

    @Override
    public long wallMillis() {
        return Batches.TIME;
    }

    /** The timer of an election only wakes the replica. */
    @Override
    public void after(Duration delay, Runnable task) {
        if (delay.compareTo(MAX_ELECTION) > 0) {
            tick = task;
        }
    }
}
