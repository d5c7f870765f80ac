package io.gokafka.consensus.jgroups;

import io.gokafka.api.BrokerId;
import io.gokafka.consensus.stack.RaftIds;
import io.gokafka.raft.rules.VoteRules;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jgroups.Address;
import org.jgroups.EmptyMessage;
import org.jgroups.Message;
import org.jgroups.View;
import org.jgroups.protocols.raft.ELECTION;
import org.jgroups.protocols.raft.RaftHeader;
import org.jgroups.protocols.raft.election.BaseElection;
import org.jgroups.protocols.raft.election.LeaderElected;
import org.jgroups.protocols.raft.election.VoteRequest;
import org.jgroups.protocols.raft.election.VoteResponse;
import org.jspecify.annotations.Nullable;

/**
 * The library's {@link ELECTION} with safety guards. Unlike in textbook Raft, the replica that requests the votes is only the election
 * coordinator ("organizer" in the code): it starts the term, collects the votes, and announces the voter with the most up-to-date log as
 * leader. The library's voting loop blocks a thread, so {@link #step} advances a round instead: ask, recount, conclude.
 *
 * <p><b>Threading.</b> For the group's thread. Guard: votes are cast on that thread too. The library votes on one thread while it appends
 * on another, so it could acknowledge an entry to the old leader that its vote does not reflect.
 */
final class GuardedElection extends ELECTION {
    static final short ID = ELECTION_ID;

    /**
     * One round of votes.
     *
     * @param expected the voters to wait for, including this replica
     * @param preferred the tie-break order among voters with equal logs, most preferred first
     * @param first whether this is the group's first election, in which blank replicas may vote
     */
    record Round(Set<BrokerId> expected, List<BrokerId> preferred, boolean first) {}

    private final Group group;
    private final StoreLog store;

    /** The round that this replica is coordinating or about to start; otherwise null. */
    private @Nullable Round round;

    /** The term of {@link #round} once votes have been requested; otherwise 0. Only votes of this term are counted. */
    private long roundTerm;

    /** When the round stops waiting for missing votes, in {@link Group#now} nanoseconds. A recount gets a new deadline. */
    private long roundDeadline;

    /** Whether the round is collecting its votes for the second time; see {@link VoteRules#needsRecount}. */
    private boolean isRecount;

    /**
     * The only term in which this replica accepts being announced as leader, or 0. It is set by voting and cleared by leading. It is not
     * persisted, so a replica cannot lead the same term again after a restart.
     */
    private long mayLeadTerm;

    GuardedElection(Group group, StoreLog store, GuardedRaft raft) {
        this.group = group;
        this.store = store;
        setId(ID);
        raft(raft);
    }

    /** Registers the library's headers with JGroups. Must be called before the first message can arrive. */
    static void registerHeaders() {
        // the static initialiser of BaseElection does it
    }

    boolean isOrganizing() {
        return round != null;
    }

    /** Passes the view to the library, which steps down without a majority and announces the leader to replicas that join. */
    void viewChanged(View voters) {
        handleView(voters);
    }

    /** The library would raise the term round after round, whether or not anybody can vote. {@link LeaderSearch} asks first. */
    @Override
    public synchronized BaseElection startVotingThread() {
        group.search().askSoon();
        return this;
    }

    /** Starts a round in the next term once the queued messages are handled, unless they change the term or the leader. */
    void organize(Round next) {
        round = next;
        long term = raft.currentTerm();
        Address leader = raft.leader();
        group.mailbox().post(() -> {
            if (raft.currentTerm() == term && Objects.equals(raft.leader(), leader)) {
                begin(next);
            } else {
                round = null;
            }
        });
    }

    private void begin(Round next) {
        store.endBlank(); // a blank replica coordinates only the group's first election
        roundTerm = raft.createNewTerm();
        group.observe();
        ask(next, view.getMembers());
    }

    private void ask(Round running, List<Address> voters) {
        getVotes().reset(voters);
        VoteRequest header = new VoteRequest(roundTerm);
        Message request = new Note.Candidacy(store.bounds().lastTerm(), running.first())
                .on(new EmptyMessage().putHeader(ID, header).setSrc(local_addr));
        receive(request, header);
        voters.stream()
                .filter(voter -> !voter.equals(local_addr))
                .forEach(voter -> group.outbox().send(voter, request));
        long timeout = group.search().voteTimeout();
        roundDeadline = group.now() + timeout;
        group.after(Duration.ofNanos(timeout), () -> {});
    }

    /** Advances the round once its votes have arrived, it has timed out, or a later term has begun. */
    void step() {
        Round running = round;
        if (running == null || roundTerm == 0 || awaitsVotes(running)) {
            return;
        }
        // Guard: the library counts the vote of a replica that has left the view, but overlooks that replica's log.
        List<Address> counted = getVotes().getValidResults().stream()
                .filter(view::containsMember)
                .toList();
        if (!mayWin(counted)) {
            endRound();
        } else if (!isRecount && needsRecount(running)) {
            // Guard: a voter may have lost its disk while the organizer waited for other votes.
            isRecount = true;
            ask(running, counted);
        } else {
            Address leader = determineLeader();
            raft.setLeaderAndTerm(leader, roundTerm);
            sendLeaderElectedMessage(leader, roundTerm);
            endRound();
        }
    }

    private void endRound() {
        getVotes().reset();
        round = null;
        roundTerm = 0;
        isRecount = false;
    }

    private boolean awaitsVotes(Round running) {
        return raft.currentTerm() == roundTerm && roundDeadline - group.now() > 0 && isVoteMissing(running);
    }

    private boolean mayWin(List<Address> counted) {
        return raft.currentTerm() == roundTerm && counted.contains(local_addr) && counted.size() >= raft.majority();
    }

    /** A leader that coordinates an election has already ended its own term. */
    private boolean needsRecount(Round running) {
        return !running.first()
                && !group.plans().isPlanned(roundTerm)
                && VoteRules.needsRecount(store.voters(), group.self());
    }

    private boolean isVoteMissing(Round running) {
        return getVotes().getMissing().stream()
                .filter(view::containsMember)
                .flatMap(voter -> RaftIds.brokerOf(voter).stream())
                .anyMatch(running.expected()::contains);
    }

    /** The library breaks ties between equal logs by view order, so the view is sorted by preference first. */
    @Override
    protected Address determineLeader() {
        List<BrokerId> preferred = Objects.requireNonNull(round).preferred();
        List<Address> members = new ArrayList<>(view.getMembers());
        members.sort(Comparator.comparingInt(
                member -> preferred.indexOf(RaftIds.brokerOf(member).orElseThrow())));
        view = new View(view.getViewId(), members);
        return super.determineLeader();
    }

    /** Hands a message to the library, unless a guard drops it. */
    void receive(Message message, RaftHeader header) {
        boolean passes = switch (header) {
            case VoteRequest _ ->
                !group.search().abstains() && !group.recovery().isLeftBehind() && mayVoteFor(message);
            // Guard: the library counts a vote of an earlier round, which describes an outdated log.
            case VoteResponse _ -> header.currTerm() == roundTerm;
            // Guard: a repeated announcement would make a replica lead the same term twice, with another log.
            case LeaderElected elected -> !elected.leader().equals(local_addr) || header.currTerm() == mayLeadTerm;
            default -> false;
        };
        if (passes) {
            handleMessage(message, header);
        }
    }

    private boolean mayVoteFor(Message request) {
        if (!(Note.of(request).orElse(null) instanceof Note.Candidacy(long lastTerm, boolean first))) {
            return false;
        }
        // Guard: the library counts a majority of the organizer's voters. Those may be outdated if a log has a later
        // term.
        if (lastTerm < store.bounds().lastTerm()) {
            return false;
        }
        if (!RaftIds.brokerOf(request.getSrc())
                .filter(store.doubt()::mayVoteFor)
                .isPresent()) {
            return false;
        }
        // Guard: a replica that has lost its disk has forgotten its votes and acknowledgements.
        return !store.isBlank() || (first && group.mayBegin());
    }

    /** Guard: the vote, and the log that the vote describes, are durable before the organizer learns of them. */
    @Override
    protected void sendVoteResponse(Address organizer, long term, long lastTerm, long lastIndex) {
        store.endBlank();
        store.flush();
        mayLeadTerm = lastTerm < term ? term : 0;
        group.search().voted();
        if (organizer.equals(local_addr)) {
            getVotes().add(local_addr, new VoteResponse(term, lastTerm, lastIndex));
        } else {
            super.sendVoteResponse(organizer, term, lastTerm, lastIndex);
        }
    }

    /** This replica has begun to lead its term. */
    void led() {
        mayLeadTerm = 0;
    }
}
