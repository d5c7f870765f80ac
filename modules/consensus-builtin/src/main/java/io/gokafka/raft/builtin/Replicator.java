package io.gokafka.raft.builtin;

import io.gokafka.api.BrokerId;
import io.gokafka.api.storage.IndexWaits;
import io.gokafka.api.storage.NotIndexedException;
import io.gokafka.api.storage.OffsetOutOfRangeException;
import io.gokafka.common.storage.EntryRun;
import io.gokafka.common.storage.EntryVerifier;
import io.gokafka.raft.message.RaftMessage;
import io.gokafka.raft.replica.CatchUpBudget;
import io.gokafka.raft.replica.ReplicaOptions;
import io.gokafka.raft.replica.ThrottledCopy;
import io.gokafka.raft.replica.ThrottledFollowers;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * Sends a leader's log to the other replicas. Replicas that keep up get entries from memory. For lagging replicas, another thread reads bounded
 * chunks from the log. Confined to the group's thread.
 */
final class Replicator {
    /** The maximum bytes of entries in a probe, which is enough for the first entry of a term. */
    private static final int WITH_A_QUESTION = 4 << 10;

    static final Duration UNINDEXED_RETRY = Duration.ofSeconds(1);

    /** @param chunk empty when the entries were dropped, or are not indexed yet */
    private record Read(boolean isIndexed, Optional<EntryChunk> chunk) {}

    private final GroupContext context;
    private final RoleChanges roles;
    private final long term;
    private final TailCache tail;
    private final SnapshotSender snapshots;
    private final ThrottledFollowers throttled;

    /** The last sequence number used in this term; 0 before the first. Shared by all followers, so it orders messages across them. */
    private long seq;

    /** @param followers a live view */
    Replicator(GroupContext context, RoleChanges roles, long term, Map<BrokerId, Progress> followers) {
        this.context = context;
        this.roles = roles;
        this.term = term;
        this.tail = new TailCache(context.settings().window(), context.options().catchUp());
        this.snapshots = new SnapshotSender(context, this, term);
        ReplicaOptions options = context.options();
        this.throttled = new ThrottledFollowers(
                options.spec().id(), options.throttle(), options.listener(), options.timers(), voter -> {
                    Progress progress = followers.get(voter);
                    return voter.equals(context.self()) || (progress != null && progress.voting());
                });
    }

    long nextSeq() {
        return ++seq;
    }

    /** The next result of {@link #nextSeq}. */
    long comingSeq() {
        return seq + 1;
    }

    /** Caches newly appended batches, in chunks that each fit one message. */
    void remember(long firstIndex, long firstPrevTerm, List<ByteBuffer> batches) {
        int from = 0;
        int size = 0;
        long prevTerm = firstPrevTerm;
        for (int i = 0; i < batches.size(); i++) {
            int next = batches.get(i).remaining();
            if (i > from && size + next > context.settings().maxMessage()) {
                tail.add(EntryChunk.of(firstIndex + from, prevTerm, batches.subList(from, i)));
                prevTerm = term;
                from = i;
                size = 0;
            }
            size += next;
        }
        tail.add(EntryChunk.of(firstIndex + from, prevTerm, batches.subList(from, batches.size())));
    }

    /** The cached bytes from the chunk that begins at an index to the log's end; 0 when no chunk begins there. */
    long cachedFrom(long index) {
        return tail.bytesFrom(index);
    }

    void forgetUpTo(long index) {
        tail.dropUpTo(index);
    }

    /** Sends a replica the probe or the entries that its mode and window allow. */
    void feed(Progress to, long commit) {
        switch (to.mode()) {
            case PROBE -> probe(to, commit);
            case STREAM -> stream(to, commit);
            case INSTALL -> {} // goes on with the answers
        }
    }

    /** Sends a streaming replica an empty AppendEntries that requires a response. */
    void ask(Progress to, long askSeq, long commit) {
        if (to.mode() == Progress.Mode.STREAM) {
            send(to, askSeq, to.next() - 1, commit, true);
            to.sentCommit(commit, context.now());
        }
    }

    /** Ends the snapshot transfer to a replica, if one is running. */
    void stopped(BrokerId replica) {
        snapshots.stopped(replica);
    }

    void installAcked(Progress from, RaftMessage.InstallAck ack, long commit) {
        snapshots.acked(from, ack, commit);
    }

    private void probe(Progress to, long commit) {
        if (to.awaiting()) {
            return;
        }
        long prevIndex = to.next() - 1;
        if (prevIndex < context.logState().firstIndex() - 1) {
            to.install();
            snapshots.start(to);
            return;
        }
        long probeSeq = nextSeq();
        to.sentQuestion(probeSeq, context.now());
        Optional<EntryChunk> next = tail.from(to.next()).filter(c -> c.length() <= WITH_A_QUESTION);
        if (next.isPresent()) {
            send(to, probeSeq, next.get(), commit, 0);
        } else {
            send(to, probeSeq, prevIndex, commit, true);
        }
        context.ticker().soon();
    }

    private void stream(Progress to, long commit) {
        while (to.hasRoom(context.settings().window())
                && to.next() <= context.logState().lastIndex()) {
            if (to.hasThrottledBacklog()) {
                read(to);
                return;
            }
            Optional<EntryChunk> chunk = tail.joinedFrom(
                    to.next(),
                    Math.min(
                            context.settings().maxMessage(),
                            to.room(context.settings().window())));
            if (chunk.isEmpty()) {
                read(to);
                return;
            }
            to.endThrottle(); // the replica has caught up
            sendNext(to, chunk.get(), commit, 0);
        }
        if (to.throttledCopy() != null && to.next() > context.logState().lastIndex()) {
            to.endThrottle();
        }
        if (context.options().spec().promptCommits() || !to.voting()) {
            tellCommit(to, commit);
        } else if (to.owesCommit(commit)) {
            context.ticker().soon(); // sends the commit index, unless entries carry it first
        }
    }

    /** Sends the commit index to a replica, unless the replica has it or messages are still in flight. */
    void tellCommit(Progress to, long commit) {
        if (to.owesCommit(commit)) {
            send(to, nextSeq(), to.next() - 1, commit, false);
            to.sentCommit(commit, context.now());
        }
    }

    /** Reads a lagging replica's entries from the log on another thread, so that the read does not delay the other replicas. */
    private void read(Progress to) {
        long first = to.next();
        long prevTerm = context.logState().termAt(first - 1);
        if (prevTerm < 0) {
            to.probeFrom(first); // the entry was dropped from the log
            probe(to, commitToShow(to));
            return;
        }
        int maxBytes = allowance(to);
        if (maxBytes == 0) {
            return;
        }
        to.reading(true);
        to.borrows(context.options()
                .catchUp()
                .ask(
                        to.replica(),
                        maxBytes,
                        share ->
                                whileLeading(() -> readIfIndexed(first, prevTerm, maxBytes, share), (leading, read) -> {
                                    if (read.isIndexed()) {
                                        wasRead(leading, to, first, read.chunk(), share);
                                    } else {
                                        readLater(to, share);
                                    }
                                })));
    }

    private Read readIfIndexed(long first, long prevTerm, int maxBytes, CatchUpBudget.Share share) {
        try {
            Optional<EntryChunk> chunk = IndexWaits.refuse(() -> readChunk(first, prevTerm, maxBytes));
            share.resize(chunk.map(EntryChunk::length).orElse(0));
            return new Read(true, chunk);
        } catch (NotIndexedException _) {
            return new Read(false, Optional.empty());
        }
    }

    /** Releases the reservation and retries later, because an index rebuild can take hours and other groups need the catch-up budget. */
    private void readLater(Progress to, CatchUpBudget.Share share) {
        countAgainstThrottle(to, 0, 0);
        share.giveBack();
        context.after(UNINDEXED_RETRY, () -> to.reading(false));
    }

    /** How many bytes may be read for a replica now; 0 while the replica waits for the throttle. */
    private int allowance(Progress to) {
        LogState log = context.logState();
        if (!throttled.includes(to.replica(), log.voters(), log.commit(), log.lastIndex())) {
            to.endThrottle();
            return context.settings().maxMessage();
        }
        ThrottledCopy copy = to.throttledCopy();
        if (copy == null) {
            copy = new ThrottledCopy(
                    context.options().throttle(),
                    to.replica(),
                    term,
                    tail.bytesAdded(),
                    notice -> context.transport().send(to.replica(), notice),
                    context.mailbox()::wake);
            to.throttle(copy);
        }
        return copy.allowance(
                tail.bytesAdded(), log.lastIndex(), context.settings().maxMessage());
    }

    private void countAgainstThrottle(Progress to, int bytes, long lastIndex) {
        ThrottledCopy copy = to.throttledCopy();
        if (copy != null) {
            copy.sending(bytes, lastIndex);
        }
    }

    /**
     * Reads on another thread, and continues only if this replica still leads the term. If it does not, a failed read is ignored, since the
     * log may have been truncated meanwhile.
     */
    <T> void whileLeading(Supplier<T> read, BiConsumer<LeaderState, T> next) {
        context.async(read, result -> roles.ifLeading(term, now -> next.accept(now, result)), () -> roles.leads(term));
    }

    private long commitToShow(Progress to) {
        LeaderState now = roles.leading();
        return now == null ? 0 : now.commitToShow(to);
    }

    private void wasRead(
            LeaderState leading, Progress to, long first, Optional<EntryChunk> chunk, CatchUpBudget.Share share) {
        to.reading(false);
        if (chunk.isPresent() && to.mode() == Progress.Mode.STREAM && to.next() == first && leading.feeds(to)) {
            countAgainstThrottle(to, chunk.get().length(), chunk.get().last());
            // Asked after the read, so that it covers whatever compaction had removed by then.
            long purgedBelow = context.options().listener().purgedBelow();
            sendNext(to, chunk.get(), commitToShow(to), purgedBelow);
            to.sentBorrowing(seq, share);
        } else {
            countAgainstThrottle(to, 0, 0);
            share.giveBack();
        }
        if (chunk.isEmpty()) {
            to.probeFrom(first);
        }
        leading.feed(to);
    }

    /** Verifies what it reads, so that corrupt entries stop this replica instead of spreading. */
    private Optional<EntryChunk> readChunk(long first, long prevTerm, int maxBytes) {
        try {
            EntryRun read = EntryVerifier.read(context.log(), first, Long.MAX_VALUE, maxBytes);
            return read.isEmpty() ? Optional.empty() : Optional.of(EntryChunk.read(first, prevTerm, read));
        } catch (OffsetOutOfRangeException e) {
            return Optional.empty(); // dropped meanwhile
        }
    }

    private void send(Progress to, long askSeq, EntryChunk chunk, long commit, long purgedBelow) {
        RaftMessage.AppendEntries append = new RaftMessage.AppendEntries(
                term, askSeq, chunk.first() - 1, chunk.prevTerm(), chunk.count(), commit, true, purgedBelow);
        context.transport().send(to.replica(), append, chunk);
    }

    private void sendNext(Progress to, EntryChunk chunk, long commit, long purgedBelow) {
        send(to, nextSeq(), chunk, commit, purgedBelow);
        to.sentEntries(chunk.last(), chunk.length(), context.now());
        to.sentCommit(commit, context.now());
        context.ticker().soon();
    }

    private void send(Progress to, long askSeq, long prevIndex, long commit, boolean reply) {
        long prevTerm = context.logState().termAt(prevIndex);
        context.transport()
                .send(to.replica(), new RaftMessage.AppendEntries(term, askSeq, prevIndex, prevTerm, 0, commit, reply));
    }
}
