package io.gokafka.consensus.jgroups.library;

import io.gokafka.api.BrokerId;
import io.gokafka.api.storage.EntryRun;
import io.gokafka.raft.replica.CatchUpBudget;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jgroups.Address;
import org.jgroups.Message;
import org.jgroups.ObjectMessage;
import org.jgroups.protocols.raft.AppendEntriesRequest;
import org.jgroups.protocols.raft.AppendResult;
import org.jgroups.protocols.raft.InstallSnapshotRequest;
import org.jgroups.protocols.raft.LogEntries;
import org.jspecify.annotations.Nullable;

/**
 * Paces what a leader sends. The library sends each new batch to everybody without a limit. It repeats entries only while it is idle, and
 * then sends the whole rest of the log in one message.
 *
 * <p>Here a follower gets the library's message only if the follower was sent all entries before it, and has room in its window. Any other
 * follower is fed from the log, one message at a time.
 *
 * <p><b>Threading.</b> For the holder of the group's lock.
 */
final class Followers {
    /** What is read for a follower while the broker has too much on its way to others. */
    private static final int SMALL_READ = 16 << 10;

    private static final int LONGEST_PAUSE_TICKS = 16;

    /** A learner that is silent for so long is forgotten. The learner asks again if it is still there. */
    private static final int FORGET_AFTER_TICKS = 64;

    private record Sent(long lastIndex, int bytes, boolean fromLog) {}

    /** One follower, in one term, at one address. */
    private final class Feed {
        final Address address;
        final boolean isVoter;
        final Deque<Sent> onItsWay = new ArrayDeque<>();
        long bytesOnTheirWay;
        long sent;
        long match;
        long knownCommit;
        long toldCommit;
        long refusedAt = -1;
        boolean counts;
        int ticksWithoutProgress;

        Feed(Address address, boolean isVoter, long sent) {
            this.address = address;
            this.isVoter = isVoter;
            this.sent = sent;
        }

        void send(Message message, long lastIndex, boolean fromLog) {
            int bytes = message.getLength();
            onItsWay.addLast(new Sent(lastIndex, bytes, fromLog));
            bytesOnTheirWay += bytes;
            group.shared().catchUpBytes().addAndGet(fromLog ? bytes : 0);
            sent = lastIndex;
            group.outbox().send(address, message);
        }

        void forgetUpTo(long index) {
            while (!onItsWay.isEmpty() && onItsWay.getFirst().lastIndex() <= index) {
                Sent first = onItsWay.removeFirst();
                bytesOnTheirWay -= first.bytes();
                group.shared().catchUpBytes().addAndGet(first.fromLog() ? -first.bytes() : 0);
            }
        }

        boolean isUpToDate() {
            return counts && match == log.lastAppended() && knownCommit >= log.commitIndex();
        }
    }

    private final Group group;
    private final StoreLog log;
    private final Map<BrokerId, Feed> feeds = new LinkedHashMap<>();

    /** Replicas that get the log and are no voters. */
    private final Set<BrokerId> learners = new HashSet<>();

    Followers(Group group, StoreLog log) {
        this.group = group;
        this.log = log;
    }

    /** Gives each reachable replica a feed, and ends the other feeds. Only on the leader. */
    void align() {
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
                Feed feed = new Feed(address.get(), log.voters().contains(replica), log.lastAppended() - 1);
                feeds.put(replica, feed);
                sendFromLog(feed);
            }
        }
    }

    private Feed feed(BrokerId replica) {
        return Objects.requireNonNull(feeds.get(replica));
    }

    private void endFeed(BrokerId replica) {
        Feed feed = feeds.remove(replica);
        if (feed != null) {
            feed.forgetUpTo(Long.MAX_VALUE);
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
            compare(feed);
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
        if (!feeds.isEmpty() && log.commitIndex() == log.lastAppended()) {
            // Guard: the library commits an only voter's entries before the sync, and this message says so.
            log.flush();
        }
        LogEntries entries = message.getObject();
        for (Feed feed : feeds.values()) {
            if (feed.sent == log.lastAppended()
                    && feed.bytesOnTheirWay < group.shared().settings().window()) {
                feed.toldCommit = log.commitIndex();
                feed.send(message, feed.sent + entries.size(), false);
            }
        }
    }

    /** Notes whether the answer that comes next is of a replica that is not blank. */
    void counts(BrokerId replica, boolean counts) {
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
        feed.knownCommit = result.commitIndex();
        if (result.success()) {
            if (result.index() > feed.match || result.index() == log.lastAppended()) {
                feed.ticksWithoutProgress = 0;
            }
            feed.match = Math.max(feed.match, result.index());
            feed.sent = Math.max(feed.sent, result.index());
            feed.forgetUpTo(result.index());
        } else if (result.index() != feed.refusedAt) { // the other messages on their way are refused at the same index
            feed.refusedAt = result.index();
            feed.match = Math.min(feed.match, result.index());
            feed.sent = result.index();
            feed.forgetUpTo(Long.MAX_VALUE);
        }
        if (feed.onItsWay.isEmpty() && feed.sent < log.lastAppended()) {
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
        if (!feed.isVoter && log.commitIndex() < group.raft().termStart()) {
            return;
        }
        long beforeStart = log.firstAppended() - 1;
        if (feed.sent < beforeStart) {
            GuardedRaft raft = group.raft();
            Message snapshot = new SnapshotPayload(log.bounds().startOffset(), log.storedSnapshot())
                    .toMessage()
                    .putHeader(
                            GuardedRaft.ID,
                            new InstallSnapshotRequest(
                                    raft.currentTerm(), raft.leader(), beforeStart, log.termAt(beforeStart)));
            feed.send(snapshot, beforeStart, true);
            return;
        }
        boolean isShort = group.shared().catchUpBytes().get() >= CatchUpBudget.BYTES;
        int maxMessage = group.shared().settings().maxMessage();
        EntryRun run = log.read(feed.sent + 1, isShort ? Math.min(SMALL_READ, maxMessage) : maxMessage);
        LogEntries entries = new LogEntries();
        run.batches().forEach(batch -> entries.add(StoreLog.entryOf(batch.buffer())));
        feed.send(append(feed, run.firstIndex() - 1, entries), run.nextIndex() - 1, true);
    }

    /** Sends an empty append. The follower learns the commit index, and refuses if a message before was lost. */
    private void compare(Feed feed) {
        feed.refusedAt = -1;
        long index = Math.max(feed.sent, log.firstAppended() - 1);
        group.outbox().send(feed.address, append(feed, index, new LogEntries()));
    }

    private Message append(Feed feed, long prevIndex, LogEntries entries) {
        GuardedRaft raft = group.raft();
        feed.toldCommit = log.commitIndex();
        long term = raft.currentTerm();
        long entryTerm = entries.size() == 0 ? term : entries.iterator().next().term();
        return new ObjectMessage(feed.address, entries)
                .putHeader(
                        GuardedRaft.ID,
                        new AppendEntriesRequest(
                                raft.leader(), term, prevIndex, log.termAt(prevIndex), entryTerm, feed.toldCommit));
    }

    /** Tells the commit index at once to followers that have not been told. */
    void tellCommit() {
        for (Feed feed : feeds.values()) {
            if (feed.toldCommit < log.commitIndex() && feed.sent == log.lastAppended()) {
                compare(feed);
            }
        }
    }

    /** Asks each follower that makes no progress where it stands, less and less often. */
    void tick() {
        for (BrokerId replica : List.copyOf(feeds.keySet())) {
            Feed feed = feed(replica);
            if (feed.isUpToDate()) {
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
                feed.counts = false; // until its next answer
                feed.forgetUpTo(Long.MAX_VALUE); // frees the broker's budget; nothing is sent before that answer
                feed.sent = Math.min(feed.sent, log.lastAppended() - 1);
                compare(feed);
            } else if (Integer.bitCount(ticks) == 1 && (ticks > 1 || feed.onItsWay.isEmpty())) {
                compare(feed);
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

    /** Whether a replica counts, and was sent the whole log. */
    boolean keepsUp(BrokerId replica) {
        return counts(replica) && feed(replica).match > 0 && feed(replica).sent == log.lastAppended();
    }

    boolean hasAll(BrokerId replica) {
        return counts(replica) && feed(replica).match == log.lastAppended();
    }

    Map<BrokerId, Long> matchIndexes() {
        Map<BrokerId, Long> matches = new HashMap<>();
        feeds.forEach((replica, feed) -> matches.put(replica, feed.match));
        return matches;
    }
}
