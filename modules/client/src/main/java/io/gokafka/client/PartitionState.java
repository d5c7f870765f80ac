package io.gokafka.client;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.record.Record;
import io.gokafka.client.cluster.Backoff;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The consumer's position in one partition, and the records that it has prefetched.
 *
 * <p>Confined to the consumer's thread. Each request carries the generation in which it was made, and its response is dropped if the
 * generation has since changed.
 */
final class PartitionState {
    private final TopicPartition partition;
    private final Deque<FetchedChunk> chunks = new ArrayDeque<>();
    private @Nullable StartRule rule;

    /** The topic that the position belongs to; unknown until the first fetch after a seek. */
    private @Nullable UUID topicId;

    private long position;
    /** The position at the last seek, or at the last commit of a transaction that included the consumed records. */
    private long settled;

    /** Whether the application has received records since then. */
    private boolean hasUnsettledRecords;

    private long fetchOffset;
    private int nextInChunk;
    private int generation;
    private boolean isSought;
    private boolean isBusy;
    private boolean isUrgent = true;
    private int turn;
    private int failures;
    private long failingSince;
    private long retryAt = System.nanoTime();
    private @Nullable RuntimeException failure;

    PartitionState(TopicPartition partition, StartRule rule) {
        this.partition = partition;
        this.rule = rule;
    }

    TopicPartition partition() {
        return partition;
    }

    int generation() {
        return generation;
    }

    /** How to find the position, if it is unknown. */
    Optional<StartRule> rule() {
        return Optional.ofNullable(rule);
    }

    /** The offset of the next record for the application, if it is known. */
    OptionalLong position() {
        return rule == null || rule instanceof StartRule.Recheck ? OptionalLong.of(position) : OptionalLong.empty();
    }

    /** Whether the position must be looked up before fetching more. False while prefetched records remain, since they come first. */
    boolean needsPosition() {
        return rule != null && chunks.isEmpty() && isReady();
    }

    /** Whether a lookup of its position is in progress. */
    boolean isBeingPositioned() {
        return rule != null && isBusy;
    }

    /** Whether more can be prefetched. */
    boolean canFetch() {
        return rule == null && isReady();
    }

    /** The next offset to prefetch. */
    long fetchOffset() {
        return fetchOffset;
    }

    /** Seeks by a rule, discarding the prefetched records. */
    void seek(StartRule newRule) {
        topicId = null;
        isSought = false;
        rule = newRule;
        forget();
    }

    /** Seeks to an offset that the application chose. */
    void seek(long offset) {
        forget();
        topicId = null;
        isSought = true;
        moveTo(offset);
    }

    /** Schedules a check of an offset that a broker reported as out of range, for when the prefetched records are used up. */
    void recheck() {
        rule = new StartRule.Recheck(fetchOffset, isSought);
    }

    /** Records which topic a fetch read, and returns whether the topic was re-created since the previous fetch. */
    boolean isRecreatedTopic(UUID read) {
        UUID before = topicId;
        topicId = read;
        return before != null && !before.equals(read);
    }

    /** The state after a reassignment. Without a committed offset, it resumes from this state's last commit. */
    PartitionState resumed(boolean autoCommit) {
        boolean isKnown = topicId != null && position().isPresent();
        PartitionState next = new PartitionState(
                partition, isKnown ? new StartRule.Resume(autoCommit ? position : settled) : new StartRule.Committed());
        next.topicId = topicId;
        return next;
    }

    /** The position was found. */
    void positioned(long offset) {
        isBusy = false;
        isUrgent = true;
        moveTo(offset);
    }

    /** The offset to rewind to if the consumed records must be delivered again. */
    long settled() {
        return settled;
    }

    /** Marks the records before this offset as never needed again. */
    void settle(long offset) {
        settled = offset;
        hasUnsettledRecords &= position != offset;
    }

    /** Whether the application has received unsettled records. */
    boolean hasUnsettledRecords() {
        return hasUnsettledRecords;
    }

    /** Whether the position has advanced past the settled offset. */
    boolean isUnsettled() {
        return position().isPresent() && position != settled;
    }

    /** Rewinds, so that the application receives the unsettled records again. */
    void rewind() {
        if (isUnsettled()) {
            forget();
            moveTo(settled);
        }
    }

    /** Records that the position could not be determined yet. */
    void stillUnknown() {
        isBusy = false;
    }

    private boolean isReady() {
        return !isBusy && nanosUntilRetry(System.nanoTime()) <= 0;
    }

    void begin() {
        isBusy = true;
        isUrgent = false;
    }

    /** Whether it should be read even if another request to the same broker is in progress. */
    boolean isUrgent() {
        return isUrgent;
    }

    /** Selects the replica to fetch from, if any replica may be used. */
    int turn() {
        return turn;
    }

    /**
     * Moves on to another replica, because the last one had nothing new and may be lagging. The partition joins the others fetched from
     * there, since a long poll of its own would delay those that have records.
     */
    void tryNextReplica() {
        turn++;
    }

    /** Adds prefetched records. Even an empty chunk may advance the offset. */
    void add(FetchedChunk chunk) {
        isBusy = false;
        failures = 0;
        failingSince = 0;
        if (chunk.nextOffset() > fetchOffset) {
            chunks.addLast(chunk);
            fetchOffset = chunk.nextOffset();
            isSought = false; // the application chose the starting offset, but not the one reached since
        }
    }

    /** Records a transient failure. The retry follows a backoff, or is immediate if the remedy is known. */
    void failed(RuntimeException why, Backoff backoff, boolean immediately) {
        long now = System.nanoTime();
        isBusy = false;
        isUrgent = true;
        turn++;
        failure = why;
        failures++;
        failingSince = failingSince == 0 ? now : failingSince;
        retryAt = immediately && failures <= 3 ? now : now + backoff.nanosAfter(failures);
    }

    /** The nanoseconds from a {@link System#nanoTime} until the next retry; 0 or less if there is no need to wait. */
    long nanosUntilRetry(long from) {
        return failures == 0 || isBusy ? 0 : retryAt - from;
    }

    /** Returns the last failure if every attempt has failed for this long, and restarts that period. */
    Optional<RuntimeException> takeFailure(long nanos) {
        if (failingSince == 0 || System.nanoTime() - failingSince < nanos) {
            return Optional.empty();
        }
        failingSince = 0;
        return Optional.ofNullable(failure);
    }

    /** Moves as many records as fit into the application's list. */
    void drain(List<ConsumerRecord> to, int max) {
        while (!chunks.isEmpty()) {
            FetchedChunk chunk = chunks.getFirst();
            while (nextInChunk < chunk.records().size()) {
                if (to.size() >= max) {
                    return;
                }
                Record record = chunk.records().get(nextInChunk++);
                to.add(new ConsumerRecord(partition.topic(), partition.partition(), record));
                position = record.offset() + 1;
                hasUnsettledRecords = true;
            }
            chunks.removeFirst();
            nextInChunk = 0;
            position = chunk.nextOffset();
        }
    }

    /** The number of prefetched bytes. */
    int buffered() {
        return chunks.stream().mapToInt(FetchedChunk::bytes).sum();
    }

    private void moveTo(long offset) {
        rule = null;
        position = offset;
        settled = offset;
        hasUnsettledRecords = false;
        fetchOffset = offset;
    }

    private void forget() {
        chunks.clear();
        nextInChunk = 0;
        generation++;
        isBusy = false;
        isUrgent = true;
        failures = 0;
        failingSince = 0;
    }
}
