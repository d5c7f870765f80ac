package io.gokafka.consensus.jgroups;

import io.gokafka.api.BrokerId;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.raft.replica.SpareFollowers;
import io.gokafka.raft.replica.ThrottledFollowers;
import io.gokafka.raft.rules.Quorum;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jgroups.Address;
import org.jgroups.Message;
import org.jgroups.protocols.raft.AppendResult;
import org.jgroups.protocols.raft.LogEntries;
import org.jspecify.annotations.Nullable;

/**
 * Flow control for the leader. On its own, the library sends every new batch to every follower without a limit. It retransmits only while
 * idle, and then sends the entire rest of the log in one message.
 *
 * <p>Here a follower gets the library's append only if it has been sent all earlier entries and has room in its window. Otherwise it
 * catches up from the log, one message at a time.
 *
 * <p><b>Threading.</b> For the group's thread.
 */
final class Followers implements SpareFollowers.Leader<Feed> {

    private static final int MAX_PAUSE_TICKS = 16;

    /** A learner that is unresponsive for this many ticks is dropped. If it is still running, it asks for the leader again. */
    private static final int FORGET_AFTER_TICKS = 64;

    private final Group group;
    private final StoreLog log;

    /** One feed for each other voter and each learner that is reachable. Empty unless this replica leads. */
    private final Map<BrokerId, Feed> feeds = new LinkedHashMap<>();

    /**
     * Replicas that get the log even if they are not voters. The end of a term adds every replica with a feed, so this can include voters.
     * Cleared when leadership is lost, but not by a planned election.
     */
    private final Set<BrokerId> learners = new HashSet<>();

    private final SpareFollowers<Feed> spares;
    private final ThrottledFollowers throttled;

    /** Total bytes of entries appended as leader since this replica was opened. The throttle derives the produce rate from it. */
    private long appendedBytes;

    Followers(Group group, StoreLog log) {
        this.group = group;
        this.log = log;
        spares = new SpareFollowers<>(group.options(), feeds.values(), this);
        throttled = new ThrottledFollowers(
                group.spec().id(),
                group.options().throttle(),
                group.listener(),
                group.options().timers(),
                replica -> replica.equals(group.self()) || counts(replica));
    }

    /** Sends the term's first entry to the voters, and probes the learners. The entry must already be durable. */
    void beginTerm(RecordBatch first) {
        align(feed -> {
            if (feed.isVoter) {
                feed.begin(first);
            } else {
                feed.compare();
            }
        });
    }

    /** Gives each reachable replica a feed, and ends the other feeds. Only on the leader. */
    void align() {
        align(Feed::compare);
    }

    private void align(Consumer<Feed> firstMessage) {
        Set<BrokerId> wanted = new LinkedHashSet<>(group.otherVoters());
        wanted.addAll(learners);
        for (BrokerId replica : List.copyOf(feeds.keySet())) {
            if (!wanted.contains(replica) || !group.isAddressOf(replica, feed(replica).address)) {
                endFeed(replica);
            }
        }
        for (BrokerId replica : wanted) {
            Optional<Address> address = group.network().addressOf(replica);
            if (address.isPresent() && !feeds.containsKey(replica)) {
                Feed feed = new Feed(group, log, replica, address.get());
                feeds.put(replica, feed);
                firstMessage.accept(feed);
            }
        }
    }

    private Feed feed(BrokerId replica) {
        return Objects.requireNonNull(feeds.get(replica));
    }

    private void endFeed(BrokerId replica) {
        Feed feed = feeds.remove(replica);
        if (feed != null) {
            feed.end();
        }
    }

    /** Starts replicating to a replica, whether or not it is a voter. */
    void include(BrokerId replica) {
        if (!replica.equals(group.self()) && learners.add(replica)) {
            align();
        }
    }

    /** Probes a replica that asks for the leader, because it may have been reopened with a different log. */
    void asked(BrokerId replica) {
        Feed feed = feeds.get(replica);
        if (feed == null) {
            include(replica);
        } else {
            feed.ticksWithoutProgress = 0;
            feed.compare();
        }
    }

    /** Stops counting a replica until its next response, because a learner may have closed in order to delete its log. */
    void awaitAnswer(BrokerId replica) {
        Feed feed = feeds.get(replica);
        if (feed != null) {
            feed.counts = false;
            feed.ticksWithoutProgress = 0;
        }
    }

    /** A replica has closed. */
    void left(BrokerId replica) {
        learners.remove(replica);
        endFeed(replica);
        align();
    }

    /** Discards all replication progress, because acknowledgements are valid only in their own term. */
    void endTerm() {
        learners.addAll(feeds.keySet()); // a voter that the next term removes must learn of that
        List.copyOf(feeds.keySet()).forEach(this::endFeed);
    }

    /** Forgets the learners once leadership is lost. Returns the replicas that were receiving the log. */
    Set<BrokerId> resign() {
        Set<BrokerId> fed = Set.copyOf(learners);
        learners.clear();
        return fed;
    }

    /** Distributes the library's append among the feeds. The library adds the entries to the leader's log only afterwards. */
    void multicast(Message message) {
        LogEntries entries = message.getObject();
        long bytes = entries.totalSize();
        appendedBytes += bytes;
        for (Feed feed : feeds.values()) {
            if (!feed.hasRoom() || !(feed.isAtEnd() || feed.isReading())) {
                feed.skip();
            } else if (feed.isReading() || mayWait(feed, bytes)) {
                feed.hold(entries); // otherwise a read would never reach the end of a busy log
            } else {
                feed.pass(message, entries.size());
            }
        }
    }

    /** Whether the follower is spare (see {@link SpareFollowers}), so that its held entries plus {@code furtherBytes} may be delayed. */
    private boolean mayWait(Feed feed, long furtherBytes) {
        long bytes = feed.heldBytes() + furtherBytes;
        return bytes < group.options().settings().maxMessage()
                && !group.plans().holdsProposals()
                && spares.mayGather(feed, bytes)
                && spares.holdIfSpare(feed);
    }

    /** Sends the entries that need not wait any longer. */
    void sendWaiting() {
        for (Feed feed : feeds.values()) {
            if (feed.waitsForThrottle()) {
                sendFromLog(feed);
            } else if (feed.heldBytes() > 0 && !mayWait(feed, 0)) {
                feed.sendHeld();
            }
        }
    }

    /** Records whether the response about to be handled counts, which it does unless the replica is blank. */
    void answers(BrokerId replica, boolean counts) {
        Feed feed = feeds.get(replica);
        if (feed != null) {
            feed.counts = counts;
        }
    }

    /** Handles the response to an append or a snapshot. Returns whether it counts towards commits. */
    boolean answered(Address sender, AppendResult result) {
        Feed feed = feedAt(sender);
        if (feed == null) {
            return false;
        }
        feed.answered(result);
        if (feed.isIdle() && !feed.isAtEnd()) {
            sendFromLog(feed);
        }
        return feed.counts;
    }

    private @Nullable Feed feedAt(Address address) {
        for (Feed feed : feeds.values()) {
            if (feed.address.equals(address)) {
                return feed;
            }
        }
        return null;
    }

    /**
     * Guard: a non-voter gets no entries until the term's first entry is committed, because that entry may be the one that removes it. If
     * it were the only survivor with that entry, it would reject every vote request and could not lead either. {@link #tick} resumes the
     * feed.
     */
    private void sendFromLog(Feed feed) {
        if (feed.isVoter || log.commitIndex() >= group.raft().termStart()) {
            feed.sendFromLog(isThrottled(feed), appendedBytes);
        }
    }

    private boolean isThrottled(Feed feed) {
        return throttled.includes(feed.replica(), log.voters(), log.commitIndex(), log.lastAppended());
    }

    /** Sends the commit index immediately to caught-up followers that have not been sent it yet. */
    void tellCommit() {
        feeds.values().forEach(Feed::tellCommit);
    }

    /** Probes followers that make no progress, with exponential backoff, and pauses or drops those that stay unresponsive. */
    void tick() {
        for (BrokerId replica : List.copyOf(feeds.keySet())) {
            Feed feed = feed(replica);
            if (feed.isUpToDate() || feed.waitsForThrottle() || feed.isReading()) {
                continue;
            }
            int ticks = ++feed.ticksWithoutProgress;
            if (ticks > FORGET_AFTER_TICKS
                    && !feed.counts
                    && !log.voters().contains(replica)
                    && !group.plans().wants(replica)) {
                learners.remove(replica);
                endFeed(replica);
            } else if (ticks % MAX_PAUSE_TICKS == 0) {
                feed.pause();
                feed.compare();
            } else if (Integer.bitCount(ticks) == 1 && (ticks > 1 || feed.isIdle())) {
                feed.compare();
            }
        }
    }

    boolean needsTick() {
        for (Feed feed : feeds.values()) {
            if (!feed.isUpToDate()) {
                return true;
            }
        }
        return false;
    }

    /** Whether a replica is responsive and not blank. */
    boolean counts(BrokerId replica) {
        return feeds.containsKey(replica) && feed(replica).counts;
    }

    @Override
    public boolean counts(Feed feed) {
        return feed.isVoter && feed.counts;
    }

    /**
     * Whether a replica counts, needs no log reads, and has an entry of this term, without which it cannot vote after an unclean election.
     */
    boolean keepsUp(BrokerId replica) {
        return counts(replica)
                && feed(replica).match() >= group.raft().termStart()
                && feed(replica).isAtEnd();
    }

    /**
     * The highest index that is durable on a majority without the leader. It lets a leader with a slow disk commit before its own fsync.
     */
    long reachedWithoutLeader() {
        return Quorum.reachedByMajority(
                log.voters(), voter -> counts(voter) ? feed(voter).match() : 0);
    }

    boolean hasAll(BrokerId replica) {
        return counts(replica) && feed(replica).match() == log.lastAppended();
    }

    @Override
    public List<BrokerId> voters() {
        return log.voters();
    }

    @Override
    public boolean isFedFromMemory(Feed feed) {
        return feed.isAtEnd();
    }

    @Override
    public void sendGathered(Feed feed) {
        feed.sendHeld();
    }

    @Override
    public void after(Duration delay, Runnable task) {
        group.after(delay, task);
    }

    Map<BrokerId, Long> matchIndexes() {
        Map<BrokerId, Long> matches = new HashMap<>();
        feeds.forEach((replica, feed) -> matches.put(replica, feed.match()));
        return matches;
    }
}
