package io.gokafka.consensus.jgroups;

import io.gokafka.api.BrokerId;
import io.gokafka.api.consensus.ConsensusException;
import io.gokafka.api.consensus.GroupSpec;
import io.gokafka.api.consensus.GroupStatus;
import io.gokafka.api.consensus.ReplicaListener;
import io.gokafka.api.consensus.Role;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.record.VotersEntry;
import io.gokafka.consensus.stack.RaftIds;
import io.gokafka.raft.replica.Doubt;
import io.gokafka.raft.replica.Mailbox;
import io.gokafka.raft.replica.ReplicaOptions;
import io.gokafka.raft.rules.Quorum;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jgroups.Address;
import org.jgroups.EmptyMessage;
import org.jgroups.View;

/**
 * One replica: wires the library's protocols to this plugin's components and decides the order in which they run. After each batch of
 * messages and proposals, {@link #settle} starts an fsync and reports what is durable.
 *
 * <p><b>Threading.</b> For the group's thread, except {@link #status} and {@link #hasCaughtUp}.
 */
final class Group {
    /**
     * An election coordinator may pick a leader that cannot reach a majority. That leader gets this many ticks to replicate its log before
     * it steps down, so that another voter can win.
     */
    private static final int TICKS_WITHOUT_MAJORITY = 3;

    private final ReplicaOptions options;
    private final Network network;
    private final Mailbox mailbox;
    private final StoreLog log;
    private final GuardedRaft raft;
    private final GuardedElection election;
    private final Outbox outbox;
    private final Followers followers;
    private final LeaderSearch search;
    private final Confirmations confirmations;
    private final Refill refill;
    private final PlannedTerms plans;
    private final Proposals proposals;
    private final Recovery recovery;
    private final Reports reports;

    /** The voters from which the library's view was last built. {@link #observe} rebuilds the view when the log's voters differ. */
    private List<BrokerId> votersInView = List.of();

    /** The number of views given to the library, and the ID of the latest. 0 until this broker has an address. */
    private long views;

    /** Whether a majority of {@link #votersInView} was reachable at the last view change. */
    private boolean reachesMajority;

    /** Consecutive ticks for which {@link #leadsWithoutMajority} has been true. */
    private int ticksWithoutMajority;

    /** The term that this replica leads now, or 0. */
    private long leadingTerm;

    /** The first term of its uninterrupted leadership, or 0. A planned election does not interrupt it. */
    private long ledSince;

    /** Set once a non-blank replica has committed an entry as leader, or caught up with a leader as follower. Never reset. */
    private volatile boolean hasCaughtUp;

    Group(ReplicaOptions options, StoreLog log, Network network, Mailbox mailbox) {
        this.options = options;
        this.log = log;
        this.network = network;
        this.mailbox = mailbox;
        raft = new GuardedRaft(this, log, options.self());
        election = new GuardedElection(this, log, raft);
        outbox = new Outbox(this, log, network);
        raft.setDownProtocol(outbox);
        election.setDownProtocol(outbox);
        followers = new Followers(this, log);
        search = new LeaderSearch(this);
        confirmations = new Confirmations(this);
        refill = new Refill(this, log);
        plans = new PlannedTerms(this, log);
        proposals = new Proposals(this, log);
        recovery = new Recovery(this, log);
        reports = new Reports(log, listener(), role());
    }

    /** Gives the library a view of the reachable voters plus this replica. The first view also sets this replica's address. */
    void viewChanged() {
        Address own = network.addressOf(self()).orElse(null);
        if (own == null) {
            return;
        }
        raft.setAddress(own);
        election.setAddress(own);
        votersInView = log.voters();
        raft.useVoters(votersInView);
        Set<Address> members = new LinkedHashSet<>();
        votersInView.forEach(voter -> network.addressOf(voter).ifPresent(members::add));
        members.add(own);
        View view = new View(own, ++views, List.copyOf(members));
        raft.handleView(view);
        election.viewChanged(view);
        search.askSoon();
        reachesMajority = Quorum.isMajority(votersInView, network.reachable()::contains);
        if (raft.isLeader() && !reachesMajority) {
            raft.setLeaderAndTerm(null);
        }
        observe();
        if (leadingTerm != 0) {
            followers.align();
        }
    }

    /** Steps down before the library sees a message of a later term, which could replace the entries of open proposals. */
    void enterTerm(long term) {
        if (term > raft.currentTerm()) {
            raft.currentTerm(term);
            observe();
        }
    }

    void forgetLeader() {
        raft.setLeaderAndTerm(null);
        observe();
    }

    /** Steps down and lets the other voters elect a successor, without writing to this replica's disk. */
    void resign() {
        search.abstain();
        forgetLeader();
        publish();
        failWaiting();
    }

    /** Reacts to any change that the library has made to the role or the voters. Must be called after every call into the library. */
    void observe() {
        if (leadingTerm != 0 && !(raft.isLeader() && raft.currentTerm() == leadingTerm)) {
            leadingTerm = 0;
            if (log.commitIndex() < log.lastAppended()) {
                log.flush(); // pending proposals may need this fsync
            }
            publishCommit();
            proposals.failAppended("leadership was lost before the commit");
            followers.endTerm();
            confirmations.endTerm();
        }
        if (leadingTerm == 0 && raft.isLeader()) {
            beginTerm();
        }
        if (!votersInView.equals(log.voters())) {
            viewChanged();
        }
    }

    /**
     * Appends the term's first entry, which the library does not do itself. Followers get it only after the leader's fsync, because a voter
     * that the entry removes must not be the only replica that has it.
     */
    private void beginTerm() {
        long term = raft.currentTerm();
        if (!plans.isPlanned(term) || ledSince == 0) {
            ledSince = term;
        }
        leadingTerm = term;
        election.led();
        log.doubt().end();
        List<BrokerId> voters = plans.votersOf(term);
        RecordBatch first = VotersEntry.toBatch(
                voters, !voters.equals(log.voters()), options.timers().wallMillis());
        first.assign(log.bounds().endOffset(), term);
        raft.useVoters(voters);
        raft.replicate(List.of(first));
        log.flush();
        followers.beginTerm(first);
    }

    /** Runs after each batch of events: advances elections, commits, responds to the leader and appends waiting proposals. */
    void settle() {
        election.step();
        if (ledSince == 0 && leader().isPresent() && options.health().hasSlowDisk()) {
            reports.role(role(), Map.of()); // clients learn the leader while the term is being stored
        }
        raft.commitDurable();
        outbox.flush();
        if (leader().filter(leader -> !isAddressOf(leader, raft.leader())).isPresent()) {
            forgetLeader(); // its broker has left the view, or was restarted
        }
        observe();
        publish();
        if (leadingTerm != 0 && !election.isOrganizing()) {
            lead();
        } else if (ledSince == 0) {
            failWaiting();
        }
        if (views > 0) {
            refill.step();
            search.step();
        }
        if (!hasCaughtUp && !log.isBlank()) {
            hasCaughtUp = leadingTerm != 0
                    ? log.commitIndex() >= raft.termStart()
                    : raft.follower().hasReachedLeader();
        }
    }

    private void lead() {
        plans.lead();
        if (leadingTerm == 0) {
            return; // the leader has resigned
        }
        if (proposals.hasWaiting() && !plans.holdsProposals()) {
            proposals.append(ledSince);
            log.requestSync();
            publish();
        }
        followers.sendWaiting();
        confirmations.step();
        if (spec().promptCommits()) {
            followers.tellCommit();
        }
    }

    private void failWaiting() {
        if (proposals.hasWaiting() || confirmations.needsTick()) {
            ConsensusException notLeader = new ConsensusException.NotLeader(leader());
            proposals.failWaiting(notLeader);
            confirmations.failReads(notLeader);
        }
    }

    /** Publishes the role and the commit index to the broker. */
    void publish() {
        boolean isInPlannedElection = ledSince != 0 && election.isOrganizing() && plans.isPlanned(raft.currentTerm());
        if (leadingTerm == 0 && isInPlannedElection) {
            return; // the broker still sees it leading the previous term
        }
        if (leadingTerm == 0 && ledSince != 0) {
            ledSince = 0;
            followers.resign().forEach(replica -> outbox.send(replica, standing(false)));
        }
        Role role = role();
        reports.role(role, followers.matchIndexes());
        publishCommit();
        plans.settle(role);
    }

    private void publishCommit() {
        raft.commitDurable();
        reports.commit();
        proposals.complete(log.commitIndex());
    }

    private Role role() {
        long term = raft.currentTerm();
        if (leadingTerm != 0) {
            return new Role.Leader(term, self(), raft.termStart());
        }
        return log.voters().contains(self()) ? new Role.Follower(term, leader()) : new Role.Learner(term, leader());
    }

    /** Drives retries and timeouts. Runs periodically while {@link #needsTick} is true. */
    void tick() {
        refill.tick();
        confirmations.tick();
        followers.tick();
        ticksWithoutMajority = leadsWithoutMajority() ? ticksWithoutMajority + 1 : 0;
        if (ticksWithoutMajority > TICKS_WITHOUT_MAJORITY) {
            forgetLeader();
        }
    }

    /** Such a leader never commits, and would block a recovery. */
    private boolean leadsWithoutMajority() {
        return leadingTerm != 0 && (!reachesMajority || confirmations.isImpossible());
    }

    /** An idle group needs no timer. */
    boolean needsTick() {
        return raft.leader() == null
                || leadsWithoutMajority()
                || log.isBlank()
                || followers.needsTick()
                || confirmations.needsTick()
                || plans.needsTick();
    }

    /** Stops the replica permanently and fails all pending requests, without accessing the store again. */
    void end(ConsensusException why) {
        followers.endTerm();
        Set<BrokerId> told = new HashSet<>(followers.resign());
        leader().ifPresent(told::add);
        told.remove(self());
        told.forEach(replica -> network.addressOf(replica)
                .ifPresent(address -> network.send(new Note.Leaving().on(new EmptyMessage(address)))));
        reports.ended();
        proposals.failAppended("the replica stopped before the commit: " + why.getMessage());
        proposals.failWaiting(why);
        confirmations.failReads(why);
        plans.failAll(why);
        recovery.election().end(why);
    }

    Note.Standing standing(boolean wantsAnswer) {
        Doubt doubt = log.doubt();
        List<BrokerId> coordinators = doubt.isOpen()
                ? network.reachable().stream()
                        .filter(doubt::mayVoteFor)
                        .sorted()
                        .toList()
                : List.of();
        return new Note.Standing(
                raft.currentTerm(),
                wantsAnswer,
                election.isOrganizing() ? Optional.of(self()) : leader(),
                log.voters().contains(self()) && reachesMajority,
                log.isBlank()
                        || search.abstains()
                        || recovery.isLeftBehind()
                        || (doubt.isOpen() && coordinators.isEmpty()),
                mayBegin(),
                log.bounds().lastTerm(),
                coordinators);
    }

    /** Whether this replica may help to elect the group's first leader. */
    boolean mayBegin() {
        return log.isEmpty()
                && !log.doubt().isOpen()
                && !recovery.isLeftBehind()
                && (!log.isBlank() || spec().mayBeNew().getAsBoolean());
    }

    Optional<BrokerId> leader() {
        return RaftIds.brokerOf(raft.leader());
    }

    boolean leadsIn(long term) {
        return leadingTerm != 0 && leadingTerm == term;
    }

    boolean isAddressOf(BrokerId broker, Address address) {
        return network.addressOf(broker).filter(address::equals).isPresent();
    }

    List<BrokerId> voters() {
        return log.voters();
    }

    List<BrokerId> otherVoters() {
        List<BrokerId> others = new ArrayList<>(log.voters());
        others.remove(self());
        return others;
    }

    Mailbox mailbox() {
        return mailbox;
    }

    /** Runs a task on the group's thread after a delay. The group settles afterwards. */
    void after(Duration delay, Runnable task) {
        options.timers().after(delay, () -> mailbox.post(task));
    }

    GroupSpec spec() {
        return options.spec();
    }

    Recovery recovery() {
        return recovery;
    }

    /** For any thread. */
    GroupStatus status() {
        return reports.status();
    }

    /** For any thread. */
    boolean hasCaughtUp() {
        return hasCaughtUp;
    }

    long now() {
        return options.timers().nanos();
    }

    BrokerId self() {
        return options.self();
    }

    ReplicaOptions options() {
        return options;
    }

    ReplicaListener listener() {
        return options.listener();
    }

    Network network() {
        return network;
    }

    GuardedRaft raft() {
        return raft;
    }

    GuardedElection election() {
        return election;
    }

    Outbox outbox() {
        return outbox;
    }

    Followers followers() {
        return followers;
    }

    LeaderSearch search() {
        return search;
    }

    Confirmations confirmations() {
        return confirmations;
    }

    Refill refill() {
        return refill;
    }

    PlannedTerms plans() {
        return plans;
    }

    Proposals proposals() {
        return proposals;
    }
}
