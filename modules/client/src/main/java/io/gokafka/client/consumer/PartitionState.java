package io.gokafka.client.consumer;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.record.Record;
import io.gokafka.client.ConsumerRecord;
import io.gokafka.client.cluster.Backoff;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Where the consumer stands in one partition, and what it has read ahead.
 *
 * <p>For the consumer's thread. Requests in progress carry the generation at which they were made; their answers are dropped
 * when it is another one by then.
 */
final class PartitionState {
    private final TopicPartition partition;
    private final Deque<Chunk> chunks = new ArrayDeque<>();
    private @Nullable StartRule rule;

    /** The topic that the position belongs to; unknown until the first fetch after a seek. */
    private @Nullable UUID topicId;

    private long position;
    /** Where it was when the last transaction was committed with what was read, or it went elsewhere. */
    private long settled;

    /** Whether the application got records since. */
    private boolean isHanded;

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

    /** How its position is to be found, when it is not known. */
    Optional<StartRule> rule() {
        return Optional.ofNullable(rule);
    }

    /** The offset of the next record for the application, when it is known. */
    OptionalLong position() {
        return rule == null || rule instanceof StartRule.Recheck ? OptionalLong.of(position) : OptionalLong.empty();
    }

    /** Whether there is something to find out before more can be read: not while records are left that come first. */
    boolean needsPosition() {
        return rule != null && chunks.isEmpty() && isReady();
    }

    /** Whether a lookup of its position is in progress. */
    boolean isBeingPositioned() {
        return rule != null && isBusy;
    }

    /** Whether more can be read ahead. */
    boolean canFetch() {
        return rule == null && isReady();
    }

    /** The offset of the next record to read ahead. */
    long fetchOffset() {
        return fetchOffset;
    }

    /** Goes on elsewhere; forgets what was read ahead. */
    void seek(StartRule newRule) {
        topicId = null;
        isSought = false;
        rule = newRule;
        forget();
    }

    /** Goes on at an offset that the application chose. */
    void seek(long offset) {
        forget();
        topicId = null;
        isSought = true;
        goOnAt(offset);
    }

    /** A broker says that the offset is out of range: find out whether that is so, after what was read ahead is used up. */
    void recheck() {
        rule = new StartRule.Recheck(fetchOffset, isSought);
    }

    /** Notes which topic a fetch has read. Returns whether the topic was deleted and created again since the fetch before. */
    boolean isAnotherTopic(UUID read) {
        UUID before = topicId;
        topicId = read;
        return before != null && !before.equals(read);
    }

    /** The state after a new assignment: without a committed offset, it goes on where this state's last commit was. */
    PartitionState resumed(boolean commitsItself) {
        boolean isKnown = topicId != null && position().isPresent();
        PartitionState next = new PartitionState(
                partition,
                isKnown ? new StartRule.Resume(commitsItself ? position : settled) : new StartRule.Committed());
        next.topicId = topicId;
        return next;
    }

    /** The position was found. */
    void positioned(long offset) {
        isBusy = false;
        isUrgent = true;
        goOnAt(offset);
    }

    /** Where to go back to when what was read is to come again. */
    long settled() {
        return settled;
    }

    /** What was read before this offset will not be needed again. */
    void settle(long offset) {
        settled = offset;
        isHanded &= position != offset;
    }

    /** Whether the application got records that are not settled. */
    boolean isHanded() {
        return isHanded;
    }

    /** Whether something was read since. */
    boolean isUnsettled() {
        return position().isPresent() && position != settled;
    }

    /** Goes back, so that the application gets again what is not settled. */
    void rewind() {
        if (isUnsettled()) {
            forget();
            goOnAt(settled);
        }
    }

    /** The position could not be told yet. */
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

    /** Which of the brokers that keep it is to be asked, where any may be. */
    int turn() {
        return turn;
    }

    /**
     * Asks another of these brokers next: the last one had nothing new, and may be behind. It joins the others that are read there:
     * with a long poll of its own it would keep those that have records waiting.
     */
    void askAnother() {
        turn++;
    }

    /** Takes records; an empty chunk may move the offset. */
    void add(Chunk chunk) {
        isBusy = false;
        failures = 0;
        failingSince = 0;
        if (chunk.nextOffset() > fetchOffset) {
            chunks.addLast(chunk);
            fetchOffset = chunk.nextOffset();
            isSought = false; // the application chose where to begin, not where it has come to since
        }
    }

    /** Notes a failure that may pass; the next attempt is after a pause, or at once when it is known what to do. */
    void failed(RuntimeException why, Backoff backoff, boolean atOnce) {
        long now = System.nanoTime();
        isBusy = false;
        isUrgent = true;
        turn++;
        failure = why;
        failures++;
        failingSince = failingSince == 0 ? now : failingSince;
        retryAt = atOnce && failures <= 3 ? now : now + backoff.nanosAfter(failures);
    }

    /** Nanoseconds from a {@link System#nanoTime} until the next attempt may be made; 0 or less when there is nothing to wait for. */
    long nanosUntilRetry(long from) {
        return failures == 0 || isBusy ? 0 : retryAt - from;
    }

    /** The last failure, when there have been nothing but failures for so long; it is then reported, and the time begins anew. */
    Optional<RuntimeException> takeFailure(long nanos) {
        if (failingSince == 0 || System.nanoTime() - failingSince < nanos) {
            return Optional.empty();
        }
        failingSince = 0;
        return Optional.ofNullable(failure);
    }

    /** Moves records to the application, as many as it takes. */
    void drain(List<ConsumerRecord> to, int max) {
        while (!chunks.isEmpty()) {
            Chunk chunk = chunks.getFirst();
            while (nextInChunk < chunk.records().size()) {
                if (to.size() >= max) {
                    return;
                }
                Record record = chunk.records().get(nextInChunk++);
                to.add(new ConsumerRecord(partition.topic(), partition.partition(), record));
                position = record.offset() + 1;
                isHanded = true;
            }
            chunks.removeFirst();
            nextInChunk = 0;
            position = chunk.nextOffset();
        }
    }

    /** Bytes that are read ahead. */
    int buffered() {
        return chunks.stream().mapToInt(Chunk::bytes).sum();
    }

    private void goOnAt(long offset) {
        rule = null;
        position = offset;
        settled = offset;
        isHanded = false;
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
