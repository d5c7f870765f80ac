package io.gokafka.consensus.jgroups.library;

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
 * Paces what a leader sends. The library sends each new batch to everybody without a limit. It repeats entries only while it is idle, and
 * then sends the whole rest of the log in one message.
 *
 * <p>Here a follower gets the library's message only if the follower was sent all entries before it, and has room in its window. Any other
 * follower is fed from the log, one message at a time.
 *
 * <p><b>Threading.</b> For the group's thread.
 */
final class Followers implements SpareFollowers.Leader<Feed> {

    private static final int LONGEST_PAUSE_TICKS = 16;

    /** A learner that is silent for so long is forgotten. The learner asks again if it is still there. */
    private static final int FORGET_AFTER_TICKS = 64;

    private final Group group;
    private final StoreLog log;
    private final Map<BrokerId, Feed> feeds = new LinkedHashMap<>();

    /** Replicas that get the log and are no voters. */
    private final Set<BrokerId> learners = new HashSet<>();

    private final SpareFollowers<Feed> spares;
    private final ThrottledFollowers throttled;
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

    /** Sends the voters the term's first entry, which is durable. */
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

    /** Feeds a replica from now on, be it a voter or not. */
    void include(BrokerId replica) {
        if (!replica.equals(group.self()) && learners.add(replica)) {
            align();
        }
    }

    /** A replica asks for the leader. It may have been opened again, with another log. */
    void asked(BrokerId replica) {
        Feed feed = feeds.get(replica);
        if (feed == null) {
            include(replica);
        } else {
            feed.ticksWithoutProgress = 0;
            feed.compare();
        }
    }

    /** The replica counts again only after its next answer. A learner may have closed, to delete its log. */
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

    /** What a follower has acknowledged says nothing in the next term. */
    void endTerm() {
        learners.addAll(feeds.keySet()); // a voter that the next term removes must learn of that
        List.copyOf(feeds.keySet()).forEach(this::endFeed);
    }

    /** Another replica leads, or none. Returns the replicas that were fed. */
    Set<BrokerId> resign() {
        Set<BrokerId> fed = Set.copyOf(learners);
        learners.clear();
        return fed;
    }

    /** Passes on the library's message with new entries. The library appends them to the log afterwards. */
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

    /** Whether a follower is spare, so that its held entries may wait together with further bytes. */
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

    /** Notes whether the answer that comes next is of a replica that is not blank. */
    void answers(BrokerId replica, boolean counts) {
        Feed feed = feeds.get(replica);
        if (feed != null) {
            feed.counts = counts;
        }
    }

    /** Takes an answer to an append or a snapshot. Returns whether the answer counts for commits. */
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
     * Guard: a replica that is no voter gets nothing before the term's first entry is committed. That entry may remove the replica. If the
     * replica were the only survivor with that entry, it would refuse its vote to everybody, and could not lead itself. {@link #tick} makes
     * the feed go on.
     */
    private void sendFromLog(Feed feed) {
        if (feed.isVoter || log.commitIndex() >= group.raft().termStart()) {
            feed.sendFromLog(isThrottled(feed), appendedBytes);
        }
    }

    private boolean isThrottled(Feed feed) {
        return throttled.includes(feed.replica(), log.voters(), log.commitIndex(), log.lastAppended());
    }

    /** Tells the commit index at once to followers that have not been told. */
    void tellCommit() {
        feeds.values().forEach(Feed::tellCommit);
    }

    /** Asks each follower that makes no progress where it stands, less and less often. */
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
            } else if (ticks % LONGEST_PAUSE_TICKS == 0) {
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

    /** Whether a replica answers and is not blank. */
    boolean counts(BrokerId replica) {
        return feeds.containsKey(replica) && feed(replica).counts;
    }

    @Override
    public boolean counts(Feed feed) {
        return feed.isVoter && feed.counts;
    }

    /** Whether a replica counts, and gets each new entry. The replica needs an entry of this term to vote after an unclean election. */
    boolean keepsUp(BrokerId replica) {
        return counts(replica)
                && feed(replica).match() >= group.raft().termStart()
                && feed(replica).isAtEnd();
    }

    /** The index that a majority of the voters has durable, the leader not counted. A leader with a slow disk commits by that index. */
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
