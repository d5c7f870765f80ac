package io.gokafka.broker.feature.group.classic;

import io.gokafka.api.request.ClassicHeartbeat;
import io.gokafka.api.request.CommitOffsets;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.GroupState;
import io.gokafka.api.request.JoinGroup;
import io.gokafka.api.request.LeaveGroup;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.SyncGroup;
import io.gokafka.broker.text.Printable;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * A classic group as its coordinator sees it: the last stored generation, plus the members that have joined, are waiting or have gone
 * silent since. This class has the steps of a rebalance, and {@link JoinHandler}, {@link SyncHandler}, {@link MemberLiveness} and {@link GroupTimeouts}
 * decide when to take them.
 *
 * <p>Lifecycle: built from the stored generation when the coordinator first needs the group. Every decision begins with {@link #settle},
 * and may leave a generation {@linkplain #toStore to store}.
 *
 * <p>Threading: confined to the state's thread.
 */
public final class LiveGroup {
    private static final System.Logger LOG = System.getLogger(LiveGroup.class.getName());

    private final String name;
    private final ClassicRules rules;
    private final Roster roster;
    private Phase phase = new Phase.Empty();
    private int generation;
    private String protocolType = "";
    private Optional<String> protocol = Optional.empty();
    private long emptySince;
    private boolean isStored;
    private @Nullable PendingWrite storing;

    LiveGroup(String name, ClassicRules rules, Optional<ClassicGeneration> stored) {
        this.name = name;
        this.rules = rules;
        this.roster = new Roster(name);
        stored.ifPresent(this::load);
    }

    String name() {
        return name;
    }

    ClassicRules rules() {
        return rules;
    }

    Roster roster() {
        return roster;
    }

    Phase phase() {
        return phase;
    }

    int generation() {
        return generation;
    }

    String protocolType() {
        return protocolType;
    }

    Optional<String> protocol() {
        return protocol;
    }

    /** The group's state, for display. */
    public GroupState state() {
        return phase.state();
    }

    /** The generation that a decision wants to store. The group's next decision finds out whether that succeeded. */
    public Optional<ClassicGeneration> toStore() {
        return Optional.ofNullable(storing).map(PendingWrite::generation);
    }

    /** Handles a join or rejoin. Throws {@link RequestException} if it is rejected. */
    public CompletableFuture<JoinGroup.Result> join(JoinGroup request, RequestContext caller) {
        return new JoinHandler(this, request, caller).decide();
    }

    /** Handles a member's request for its assignment. Throws {@link RequestException} if it is rejected. */
    public CompletableFuture<SyncGroup.Result> sync(SyncGroup request) {
        return new SyncHandler(this, request).decide();
    }

    /** Handles a heartbeat. Throws {@link RequestException} if the member must act. */
    public ClassicHeartbeat.Result heartbeat(ClassicHeartbeat request) {
        return new MemberLiveness(this).heartbeat(request);
    }

    /**
     * Throws {@link RequestException} for a commit from outside this generation, or a non-transactional one from a member without an
     * assignment.
     */
    public void checkCommit(Optional<CommitOffsets.Member> by, boolean inTransaction) {
        new MemberLiveness(this).checkCommit(by, inTransaction);
    }

    /** Removes the members that the request names. */
    public LeaveGroup.Result leave(LeaveGroup request) {
        return new MemberLiveness(this).leave(request);
    }

    /** Handles expired timeouts. */
    public void tick() {
        new GroupTimeouts(this).handle();
    }

    /** Whether the group has no unstored state. */
    public boolean isIdle() {
        return phase instanceof Phase.Empty && roster.pending().isEmpty() && storing == null;
    }

    /** The current generation, including members that are not stored yet. */
    public ClassicGeneration toGeneration() {
        SortedMap<String, ClassicMember> members = new TreeMap<>();
        roster.members().forEach(m -> members.put(m.id, m.about()));
        return new ClassicGeneration(
                generation, protocolType, protocol, roster.leader(), members.isEmpty() ? emptySince : 0, members);
    }

    /**
     * Determines the outcome of the last write, and notifies the members that are waiting for it.
     *
     * @param stored the generation that is stored now
     * @param failure why the write failed, if known
     */
    public void settle(Optional<ClassicGeneration> stored, Optional<RequestException> failure) {
        isStored = stored.isPresent();
        PendingWrite asked = storing;
        storing = null;
        if (asked == null) {
            return;
        }
        boolean done = stored.filter(asked::isStoredAs).isPresent();
        switch (asked) {
            case PendingWrite.Assignment(var assigned) when done -> publish(assigned);
            case PendingWrite.Assignment a ->
                abandon(failure.orElseGet(() ->
                        new RequestException(ErrorCode.UNAVAILABLE, "failed to store the assignment for " + name)));
            case PendingWrite.Change c
            when !done -> {
                failAll(ClassicGroupErrors.rebalancing(name));
                roster.clear();
                phase = new Phase.Empty();
                stored.ifPresent(this::load);
            }
            case PendingWrite.Change c -> {}
        }
    }

    /** Starts a rebalance, unless one is already collecting members. */
    void rebalance(String why) {
        if (phase.isJoining()) {
            proceedIfComplete();
            return;
        }
        LOG.log(Level.DEBUG, "Group {0}: rebalancing after generation {1}: {2}", Printable.text(name), generation, why);
        if (phase instanceof Phase.Completing) {
            roster.members().forEach(m -> m.failSync(ClassicGroupErrors.rebalancing(name), rules.times()));
        }
        roster.members().forEach(m -> m.owesSync(false));
        if (phase instanceof Phase.Empty) {
            gather();
        } else {
            phase = new Phase.Preparing(rules.times().in(roster.rebalanceTimeout()));
            proceedIfComplete();
        }
    }

    /** Notes that a member joined during the initial delay. */
    void extendGathering() {
        if (phase instanceof Phase.Gathering(long until, Duration delay, Duration left, boolean moreCame)) {
            phase = new Phase.Gathering(until, delay, left, true);
        }
    }

    /** Ends the initial delay, or extends it if more members have joined meanwhile. */
    void endGathering(Phase.Gathering wait) {
        if (!wait.moreJoined() || wait.left().isZero()) {
            beginGeneration();
            return;
        }
        Duration wish = rules.settings().initialRebalanceDelay();
        Duration delay = wish.compareTo(wait.left()) < 0 ? wish : wait.left();
        phase = new Phase.Gathering(rules.times().in(delay), delay, wait.left().minus(delay), false);
    }

    /** Starts the next generation once all members have joined. A new group still waits out its initial delay. */
    void proceedIfComplete() {
        boolean ready = phase instanceof Phase.Preparing || (phase.isJoining() && roster.isEmpty());
        if (ready && roster.isComplete()) {
            beginGeneration();
        }
    }

    /** Starts the next generation without the members that have not rejoined. A static member may still return. */
    void beginGeneration() {
        for (LiveMember absent : roster.absent()) {
            rules.timeouts().removed(name, absent.id, "did not rejoin");
            roster.remove(absent);
        }
        if (roster.isEmpty()) {
            becomeEmpty();
        } else if (!roster.electLeader()) {
            // Only static members remain and none has rejoined, so their session timeouts decide.
            phase = new Phase.Preparing(rules.times().in(roster.rebalanceTimeout()));
        } else {
            generation++;
            protocol = Optional.of(Protocols.choose(roster.abouts()));
            phase = new Phase.Completing(rules.times().in(roster.rebalanceTimeout()));
            List.copyOf(roster.members()).forEach(m -> m.joined(response(m, false), rules.times()));
        }
    }

    /** The join response for a member of the current generation. */
    JoinGroup.Joined response(LiveMember member, boolean skipAssignment) {
        String chosen = protocol.orElse("");
        boolean leads = roster.isLeader(member);
        List<JoinGroup.Member> all = !leads
                ? List.of()
                : roster.members().stream()
                        .map(m -> new JoinGroup.Member(
                                m.id, m.about().instanceId(), m.about().metadata(chosen)))
                        .toList();
        return new JoinGroup.Joined(
                generation, protocolType, chosen, roster.leader().orElse(""), skipAssignment && leads, member.id, all);
    }

    SyncGroup.Result assignment(LiveMember member) {
        return new SyncGroup.Result(
                protocolType, protocol.orElse(""), member.about().assignment());
    }

    void speaks(String type) {
        if (roster.isEmpty()) {
            protocolType = type;
        }
    }

    /** Removes a member, and fails its waiting request. */
    void remove(LiveMember member) {
        roster.remove(member);
        member.fail(ClassicGroupErrors.unknownMember(name, member.id));
    }

    void store(PendingWrite wanted) {
        storing = wanted;
    }

    /** Fails all waiting requests. */
    void failAll(RequestException why) {
        List.copyOf(roster.members()).forEach(m -> m.fail(why));
    }

    private void load(ClassicGeneration stored) {
        generation = stored.number();
        protocolType = stored.protocolType();
        protocol = stored.protocol();
        emptySince = stored.emptySince();
        isStored = true;
        stored.members().forEach((id, member) -> roster.add(LiveMember.known(id, member, rules.times())));
        roster.lead(stored.leader().filter(id -> stored.members().containsKey(id)));
        phase = roster.isEmpty()
                ? new Phase.Empty()
                : new Phase.Stable(rules.times().in(Duration.ZERO));
    }

    private void gather() {
        Duration delay = rules.settings().initialRebalanceDelay();
        Duration left = roster.rebalanceTimeout().minus(delay);
        phase = new Phase.Gathering(rules.times().in(delay), delay, left.isNegative() ? Duration.ZERO : left, false);
        if (delay.isZero()) {
            beginGeneration();
        }
    }

    private void becomeEmpty() {
        boolean hasBegun = isStored || generation > 0;
        protocol = Optional.empty();
        roster.lead(Optional.empty());
        emptySince = rules.times().millis().getAsLong();
        phase = new Phase.Empty();
        if (hasBegun) {
            generation++;
            storing = new PendingWrite.Change(toGeneration());
        }
    }

    private void publish(ClassicGeneration assigned) {
        long syncBy =
                phase instanceof Phase.Completing(long by) ? by : rules.times().in(Duration.ZERO);
        phase = new Phase.Stable(syncBy);
        for (LiveMember member : List.copyOf(roster.members())) {
            ClassicMember now = assigned.members().get(member.id);
            if (now != null) {
                member.becomes(now);
            }
            member.synced(assignment(member), rules.times());
        }
        LOG.log(
                Level.DEBUG,
                "Group {0}: generation {1} has {2} members",
                Printable.text(name),
                generation,
                roster.size());
    }

    private void abandon(RequestException why) {
        roster.members().forEach(m -> m.failSync(why, rules.times()));
        rebalance("the assignment could not be stored");
    }
}
