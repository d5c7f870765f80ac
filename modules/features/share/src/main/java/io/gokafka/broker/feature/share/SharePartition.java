package io.gokafka.broker.feature.share;

import io.gokafka.api.OffsetGap;
import io.gokafka.api.request.AcknowledgeType;
import io.gokafka.api.request.Acknowledgement;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.Settlement;
import io.gokafka.api.request.ShareFetch.Acquired;
import io.gokafka.api.request.ShareState;
import io.gokafka.api.request.ShareState.Range;
import io.gokafka.api.request.ShareState.Stage;
import io.gokafka.broker.feature.contract.ShareGroupConfig;
import io.gokafka.broker.feature.share.OffsetRanges.Span;
import io.gokafka.broker.feature.share.RecordLocks.History;
import io.gokafka.broker.feature.share.RecordLocks.Lock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * One share group's records in one partition, as its leader sees them. Decides who gets which records, and what acknowledgements and
 * timeouts do. No clock or I/O. Not thread-safe.
 *
 * <p>Offsets from {@code end} on are new. Each earlier offset is in exactly one place: available, paused, locked, waiting for the
 * dead-letter topic, or in a {@link Change} that is not stored yet. An offset in none of them is finished, so a stuck record costs one
 * range, however many records overtake it.
 *
 * <p>In an ordered queue no offset is new: {@link KeyOrder} withholds them, and admits each job in its turn.
 */
final class SharePartition {
    /** Beyond this many locks, a batch is not acquired to its end. */
    static final int MAX_LOCKS = 20_000;

    /** The reasons of pending dead letters may take this many characters for each permitted range. */
    private static final int REASON_CHARS_PER_RANGE = 25;

    /**
     * The settings and the time for one decision.
     *
     * @param nanos the monotonic time, for locks and retry backoffs
     * @param millis the wall-clock time, for the stored end of a pause
     * @param maxRanges the number of ranges at which no new offsets are acquired
     */
    record Moment(ShareGroupConfig config, long nanos, long millis, int maxRanges) {}

    /**
     * The offsets of a batch in the log.
     *
     * @param isDeliverable false for markers, aborted records and batches without records
     * @param isEmptied whether compaction has removed all records of the batch
     */
    record Batch(long first, long last, boolean isDeliverable, boolean isEmptied) {
        Batch(long first, long last, boolean isDeliverable) {
            this(first, last, isDeliverable, false);
        }
    }

    /** Offsets whose new state is being written. They cannot be delivered or acknowledged until {@link #stored}. */
    record Change(List<Transition> transitions) {
        boolean isEmpty() {
            return transitions.isEmpty();
        }

        List<Range> ranges() {
            return transitions.stream().map(Transition::range).toList();
        }
    }

    /**
     * Offsets with their next state.
     *
     * @param companions as in {@link History}
     * @param dueNanos the range's due time on the monotonic clock, so that a wall-clock jump does not affect a pause
     */
    record Transition(Range range, long companions, long dueNanos) {
        private Optional<Transition> part(long first, long last) {
            long from = Math.max(first, range.firstOffset());
            long to = Math.min(last, range.lastOffset());
            return from > to
                    ? Optional.empty()
                    : Optional.of(new Transition(range.between(from, to), companions, dueNanos));
        }

        private boolean contains(long offset) {
            return range.firstOffset() <= offset && offset <= range.lastOffset();
        }

        private History history() {
            return new History(range.deliveryCount(), companions, range.generation());
        }
    }

    private record Death(Stage stage, int count, String reason) {}

    private final OffsetRanges<History> available = new OffsetRanges<>();
    private final Queue<Transition> paused =
            new PriorityQueue<>((one, other) -> Long.signum(one.dueNanos - other.dueNanos));
    private final RecordLocks locks = new RecordLocks();
    private final OffsetRanges<Death> archiving = new OffsetRanges<>();

    /** Offsets without a record to deliver. Any leader would skip them again, so they are stored with the next change. The values are generations. */
    private final OffsetRanges<Integer> skipped = new OffsetRanges<>();

    private final Set<Change> unstored = Collections.newSetFromMap(new IdentityHashMap<>());
    private final EndedJobs ended;

    /** The offsets that restores have skipped. They never were jobs, so they do not count as expired. */
    private final List<OffsetGap> gaps;

    private long end;
    private long reasonChars;
    private int storing;
    private long retried;
    private long dead;
    private long dropped;
    private long expired;

    SharePartition(ShareState state, List<OffsetGap> gaps, Moment now) {
        this.gaps = gaps;
        end = state.endOffset();
        retried = state.retried();
        dead = state.dead();
        dropped = state.dropped();
        expired = state.expired();
        ended = new EndedJobs(state.ended());
        state.ranges().forEach(range -> load(range, now));
    }

    private void load(Range range, Moment now) {
        // The clock of the leader that stored a due time may have been ahead.
        Duration longest = range.isLocked() ? Duration.ofMillis(range.lockMillis()) : now.config.maxRetryBackoff();
        Duration left = Duration.ofMillis(Math.clamp(range.dueTime() - now.millis, 0, longest.toMillis()));
        long records = range.lastOffset() - range.firstOffset() + 1;
        Transition loaded = new Transition(range, records, now.nanos + left.toNanos());
        if (range.isLocked()) {
            // The margin also lets a worker extend a lock that ran out while the partition had no leader.
            long deadline = loaded.dueNanos + KeyOrder.CLOCK_MARGIN.toNanos();
            locks.put(
                    range.firstOffset(),
                    range.lastOffset(),
                    new Lock(new Holder.ByReceipt(), loaded.history(), now.nanos, deadline));
        } else {
            reasonChars += records * range.reason().length();
            place(loaded);
        }
    }

    RecordLocks locks() {
        return locks;
    }

    EndedJobs ended() {
        return ended;
    }

    long locked() {
        return locks.count();
    }

    long retried() {
        return retried;
    }

    long dead() {
        return dead;
    }

    long dropped() {
        return dropped;
    }

    long expired() {
        return expired;
    }

    /** The number of ranges in memory. */
    int ranges() {
        return available.size() + paused.size() + locks.ranges() + archiving.size() + skipped.size() + storing;
    }

    /** Whether the stored state has everything that a later leader needs. */
    boolean isSettled() {
        return !isInUse() && skipped.isEmpty() && archiving.isEmpty();
    }

    /** Whether members hold records, or changes are not stored yet. */
    boolean isInUse() {
        return locked() > 0 || storing > 0;
    }

    /** Whether a leader change would now make a job run twice. */
    boolean needsThisLeader() {
        return locks.heldByMembers() > 0 || storing > 0;
    }

    /** Whether an offset is in a change that is not stored yet. */
    boolean isBeingStored(long offset) {
        return !skipped.within(offset, offset).isEmpty()
                || unstored.stream()
                        .flatMap(change -> change.transitions.stream())
                        .anyMatch(transition -> transition.contains(offset));
    }

    /** The generation of an offset that is new, available or paused. */
    OptionalInt waitingGeneration(long offset) {
        return offset >= end
                ? OptionalInt.of(0)
                : Stream.concat(
                                available.within(offset, offset).stream().map(Span::value),
                                paused.stream()
                                        .filter(each -> each.contains(offset))
                                        .map(Transition::history))
                        .mapToInt(History::generation)
                        .findFirst();
    }

    /** Adds a withheld job. */
    void admit(long offset, int deliveries, int generation, long dueNanos, Moment now) {
        paused.add(new Transition(
                new Range(offset, offset, Stage.AVAILABLE, deliveries, 0, generation, 0, ""), 1, dueNanos));
        endPauses(now);
    }

    /** Finishes withheld offsets that have no job. */
    void skipWithheld(long first, long last, boolean isExpired) {
        skipped.put(first, last, 0);
        expired += isExpired ? OffsetGap.countOutside(gaps, first, last + 1) : 0;
    }

    /** The first {@code max} available offsets that are at least {@code from} and below {@code readableEnd}. */
    NavigableSet<Long> available(long from, long readableEnd, long max) {
        NavigableSet<Long> found = new TreeSet<>();
        for (long next = available.firstFrom(from).orElse(readableEnd);
                next < readableEnd && found.size() < max;
                next = available.firstFrom(next + 1).orElse(readableEnd)) {
            found.add(next);
        }
        return found;
    }

    /**
     * The locks between two offsets, as they are stored. A member's lock becomes a pause with the previous delivery count, so that any
     * acknowledgement overrides it.
     */
    List<Range> locksToStore(long first, long last, Moment now) {
        List<Range> ranges = new ArrayList<>();
        for (Span<Lock> span : locks.within(first, last)) {
            History history = span.value().history();
            boolean hasReceipt = span.value().holder() instanceof Holder.ByReceipt;
            Duration left = (hasReceipt ? Duration.ZERO : KeyOrder.CLOCK_MARGIN)
                    .plusNanos(span.value().deadline() - now.nanos);
            ranges.add(new Range(
                    span.first(),
                    span.last(),
                    Stage.AVAILABLE,
                    hasReceipt ? history.count() : history.count() - 1,
                    now.millis + left.toMillis(),
                    history.generation(),
                    hasReceipt ? Math.max(1, left.toMillis()) : 0,
                    ""));
        }
        return ranges;
    }

    /** Makes records available once their pauses have ended. */
    void endPauses(Moment now) {
        while (!paused.isEmpty() && paused.element().dueNanos - now.nanos <= 0) {
            makeAvailable(paused.remove());
        }
    }

    /**
     * Ends the retry backoff of the jobs between two offsets.
     *
     * @param includesAdmitted whether to end the pauses that jobs were {@linkplain #admit admitted} with, which may be an earlier leader's locks
     */
    void endBackoffs(long first, long last, boolean includesAdmitted) {
        List<Transition> ended = paused.stream()
                .filter(each -> each.range.firstOffset() <= last && each.range.lastOffset() >= first)
                .filter(each -> includesAdmitted || each.range.dueTime() != 0)
                .toList();
        paused.removeIf(Set.copyOf(ended)::contains);
        for (Transition each : ended) {
            each.part(first, last).ifPresent(this::makeAvailable);
            each.part(0, first - 1).ifPresent(paused::add);
            each.part(last + 1, Long.MAX_VALUE).ifPresent(paused::add);
        }
    }

    /** The offset to read the log from; empty when nothing can be acquired below {@code readableEnd}. */
    OptionalLong nextOffset(long readableEnd, Moment now) {
        endPauses(now);
        if (locked() >= now.config.maxRecordLocks() || (available.isEmpty() && ranges() >= now.maxRanges)) {
            return OptionalLong.empty();
        }
        long next = available.first().map(Span::first).orElse(end);
        return next < readableEnd ? OptionalLong.of(next) : OptionalLong.empty();
    }

    /** The time until the first paused record is due; {@code Long.MAX_VALUE} if none is paused. */
    long nanosUntilDue(Moment now) {
        return paused.isEmpty() ? Long.MAX_VALUE : paused.element().dueNanos - now.nanos;
    }

    /**
     * Acquires records for a claim.
     *
     * @param from an offset that {@link #nextOffset} has returned
     * @param batches the log from that offset on, with no batch omitted, so that offsets between the batches have no records
     */
    void acquire(Claim claim, long from, List<Batch> batches, Moment now) {
        Taking taken = new Taking();
        long cursor = from;
        for (Batch batch : batches) {
            if (claim.wanted() == 0 || taken.locks() >= now.config.maxRecordLocks()) {
                break;
            }
            expired += skip(cursor, batch.isEmptied ? batch.last : batch.first - 1);
            if (!batch.isDeliverable) {
                var _ = skip(cursor, batch.last);
            }
            if (batch.isDeliverable && !take(claim, Math.max(cursor, batch.first), batch.last, taken, now)) {
                claim.end();
            }
            cursor = Math.max(cursor, batch.last + 1);
        }
        long deadline = now.nanos + claim.lock(now.config).toNanos();
        for (Span<History> span : taken.spans.all()) {
            History before = span.value();
            History history = new History(
                    before.count() + 1,
                    before.count() == 0 ? taken.count : before.companions(),
                    claim.holder() instanceof Holder.ByReceipt
                            ? before.generation() + 1
                            : before.voided().generation());
            locks.put(span.first(), span.last(), new Lock(claim.holder(), history, now.nanos, deadline));
            claim.locked(span.first(), span.last(), history.generation());
        }
    }

    /** The offsets that one acquisition has chosen but not locked yet. */
    private final class Taking {
        private final OffsetRanges<History> spans = new OffsetRanges<>();
        private long count;

        long locks() {
            return locked() + count;
        }

        void add(Claim claim, long first, long size, History history) {
            spans.put(first, first + size - 1, history);
            claim.add(first, first + size - 1, history.count() + 1);
            count += size;
        }
    }

    /** Acquires one record if it is available and the claim may take it. */
    void acquire(Claim claim, long offset, Moment now) {
        acquire(claim, offset, List.of(new Batch(offset, offset, true)), now);
    }

    /** Takes one batch's available offsets, then its new ones. Returns false if the claim must stop at this batch. */
    private boolean take(Claim claim, long first, long last, Taking taken, Moment now) {
        for (Span<History> span : available.within(first, last)) {
            long size = Math.min(
                    span.size(), admitted(claim, span.value().count()) ? room(claim, span.value(), taken, now) : 0);
            if (size > 0) {
                var _ = available.remove(span.first(), span.first() + size - 1);
                taken.add(claim, span.first(), size, span.value());
            }
            if (size < span.size()) {
                return false;
            }
        }
        if (end > last) {
            return true;
        }
        History fresh = new History(0, 0, 0);
        long size = claim.isThrottled() || ranges() >= now.maxRanges
                ? 0
                : Math.min(last - end + 1, room(claim, fresh, taken, now));
        if (size > 0) {
            taken.add(claim, end, size, fresh);
            end += size;
        }
        return end > last;
    }

    private static boolean admitted(Claim claim, int count) {
        return count > 0 || !claim.isThrottled();
    }

    /**
     * How many records with this history the claim may take. As in Kafka, deliveries shrink from half the delivery limit on, and the last
     * has a single record. So a record that crashes its worker does not take its neighbors with it.
     */
    private long room(Claim claim, History history, Taking taken, Moment now) {
        int limit = now.config.deliveryCountLimit();
        int half = Math.max(2, (limit + 1) / 2);
        if (history.count() >= half) {
            boolean isLast = history.count() >= limit - 1;
            if (claim.count() == 0) {
                claim.throttle(isLast ? 1 : Math.max(1, history.companions() >> (history.count() - half + 1)));
            } else if (isLast || !claim.isThrottled()) {
                return 0;
            }
        }
        return Math.min(claim.room(), (claim.isExact() ? now.config.maxRecordLocks() : MAX_LOCKS) - taken.locks());
    }

    /** Finishes the available and new offsets before the log's start. A member that holds a deleted record can still acknowledge it. */
    void skipDeleted(long logStartOffset) {
        skipDeleted(0, logStartOffset - 1);
    }

    /** Like {@link #skipDeleted(long)}, between two offsets. */
    void skipDeleted(long first, long last) {
        expired += skip(first, last);
    }

    /** Returns how many offsets were unfinished. */
    private long skip(long first, long last) {
        if (first > last) {
            return 0;
        }
        long count = OffsetGap.countOutside(gaps, end, last + 1);
        for (Span<History> span : available.remove(first, last)) {
            skipped.put(span.first(), span.last(), span.value().voided().generation());
            count += OffsetGap.countOutside(gaps, span.first(), span.last() + 1);
        }
        if (last >= end) {
            skipped.put(end, last, 0);
            end = last + 1;
        }
        return count;
    }

    /** Undoes an acquisition whose response was never sent. The records do not count as delivered. */
    void giveBack(String member, List<Acquired> acquired) {
        for (Acquired range : acquired) {
            for (Span<Lock> span : locks.within(range.firstOffset(), range.lastOffset())) {
                History history = span.value().history();
                if (span.value().holder().is(member) && history.count() == range.deliveryCount()) {
                    undoDelivery(span);
                }
            }
        }
    }

    /**
     * Applies all acknowledgements, or none.
     *
     * @throws RequestException {@code INVALID_RECORD_STATE} if the member does not hold an offset; {@code INVALID_REQUEST}
     */
    Change acknowledge(String member, List<Acknowledgement> acknowledgements, Moment now) {
        return acknowledge(member, acknowledgements, false, now);
    }

    /**
     * Applies acknowledgements during an ordered queue's handover. The next leader would honor the stored lock of a job that is returned
     * unseen, and only a higher delivery count overrides that lock. So with {@code countsUnseen}, such a job loses one attempt, though
     * never its last.
     */
    Change acknowledge(String member, List<Acknowledgement> acknowledgements, boolean countsUnseen, Moment now) {
        List<Acknowledgements.Run> runs = Acknowledgements.runs(acknowledgements);
        runs.forEach(run -> check(member, run, now.config));
        List<Transition> transitions = new ArrayList<>();
        for (Acknowledgements.Run run : runs) {
            for (Span<Lock> span : locks.within(run.first(), run.last())) {
                if (run.isUnseen()) {
                    if (countsUnseen && span.value().history().count() < now.config.deliveryCountLimit()) {
                        transitions.add(move(span, Stage.AVAILABLE, Duration.ZERO, now));
                    } else {
                        undoDelivery(span);
                    }
                    continue;
                }
                switch (run.type()) {
                    case GAP -> {
                        expired += span.size();
                        transitions.add(move(span, Stage.FINISHED, Duration.ZERO, now));
                    }
                    case ACCEPT -> transitions.add(move(span, Stage.FINISHED, Duration.ZERO, now));
                    case REJECT -> transitions.add(settle(span, Settlement.Outcome.REJECT, "", now));
                    case RELEASE -> transitions.add(settle(span, Settlement.Outcome.RELEASE, "", now));
                    case RENEW -> renew(span, now);
                }
            }
        }
        return change(transitions);
    }

    private void renew(Span<Lock> span, Moment now) {
        long deadline = now.nanos + now.config.recordLockDuration().toNanos();
        locks.put(
                span.first(),
                span.last(),
                new Lock(span.value().holder(), span.value().history(), now.nanos, deadline));
    }

    /** Ends a lock at its holder's request. The result must be passed to {@link #change}. */
    Transition settle(Span<Lock> span, Settlement.Outcome outcome, String reason, Moment now) {
        History history = span.value().history();
        return switch (outcome) {
            case ACCEPT -> move(span, Stage.FINISHED, Duration.ZERO, now);
            case REJECT -> kill(span, history, Stage.REJECTED, reason, now);
            case RELEASE -> release(span, history, now.config.backoffAfter(history.count()), reason, now);
            case RETURN -> move(span, undone(history), Stage.AVAILABLE, Duration.ZERO, "", now);
        };
    }

    private void check(String member, Acknowledgements.Run run, ShareGroupConfig config) {
        if (run.type() == AcknowledgeType.RENEW && !config.renewEnabled()) {
            throw new RequestException(
                    ErrorCode.INVALID_RECORD_STATE,
                    "the group does not allow lock renewal; set share.renew.acknowledge.enable=true");
        }
        long next = run.first();
        for (Span<Lock> span : locks.within(run.first(), run.last())) {
            if (span.first() != next || !span.value().holder().is(member)) {
                break;
            }
            next = span.last() + 1;
        }
        if (next <= run.last()) {
            throw notHeld(next);
        }
    }

    static RequestException notHeld(long offset) {
        return new RequestException(
                ErrorCode.INVALID_RECORD_STATE,
                "the member does not hold the lock on offset " + offset
                        + ": the lock expired, the leader changed, or the record was already acknowledged");
    }

    /**
     * Releases a member's records without a backoff, since they have not failed. Each counts as delivered, or a crashing member would loop
     * forever.
     */
    Change releaseAll(String member, Moment now) {
        return lapse(locks.of(member), now);
    }

    /**
     * Releases the records whose locks have expired, without a backoff since they have already waited. Also stores the skipped offsets.
     */
    Change expire(Moment now) {
        return lapse(
                locks.overdue(now.nanos).stream()
                        .filter(span -> !LockAllowance.isUndecided(span.value(), now))
                        .toList(),
                now);
    }

    /** Takes records from their holders. */
    Change lapse(List<Span<Lock>> held, Moment now) {
        List<Transition> transitions = new ArrayList<>();
        held.forEach(
                span -> transitions.add(release(span, span.value().history().voided(), Duration.ZERO, "", now)));
        return change(transitions);
    }

    private Transition release(Span<Lock> span, History history, Duration pause, String reason, Moment now) {
        if (history.count() >= now.config.deliveryCountLimit()) {
            return kill(span, history, Stage.EXHAUSTED, reason, now);
        }
        retried += span.size();
        return move(span, history, Stage.AVAILABLE, pause, "", now);
    }

    private Transition kill(Span<Lock> span, History history, Stage cause, String reason, Moment now) {
        dead += span.size();
        if (now.config.deadLetterTopic().isEmpty()) {
            dropped += span.size();
            return move(span, history, Stage.FINISHED, Duration.ZERO, "", now);
        }
        // Dead letters pile up while their topic is unavailable.
        String kept = reasonChars < (long) REASON_CHARS_PER_RANGE * now.maxRanges ? reason : "";
        reasonChars += span.size() * kept.length();
        return move(span, history, cause, Duration.ZERO, kept, now);
    }

    private Transition move(Span<Lock> span, Stage stage, Duration pause, Moment now) {
        return move(span, span.value().history(), stage, pause, "", now);
    }

    private Transition move(Span<Lock> span, History history, Stage stage, Duration pause, String reason, Moment now) {
        locks.remove(span.first(), span.last());
        long dueTime = pause.isZero() ? 0 : now.millis + pause.toMillis();
        return new Transition(
                new Range(span.first(), span.last(), stage, history.count(), dueTime, history.generation(), 0, reason),
                history.companions(),
                now.nanos + pause.toNanos());
    }

    private void undoDelivery(Span<Lock> span) {
        locks.remove(span.first(), span.last());
        available.put(span.first(), span.last(), undone(span.value().history()));
    }

    private static History undone(History history) {
        return new History(history.count() - 1, history.companions(), history.generation());
    }

    /** Whether any records are waiting for the dead-letter topic. */
    boolean hasDeadLetters() {
        return !archiving.isEmpty();
    }

    /** The first {@code max} offsets that are waiting for the dead-letter topic. They remain until {@link #archive}. */
    List<Range> deadLetters(int max) {
        List<Range> found = new ArrayList<>();
        long left = max;
        for (Iterator<Span<Death>> spans = archiving.all().iterator(); spans.hasNext() && left > 0; ) {
            Span<Death> span = spans.next();
            long size = Math.min(left, span.size());
            Death death = span.value();
            found.add(
                    new Range(span.first(), span.first() + size - 1, death.stage, death.count, 0, 0, 0, death.reason));
            left -= size;
        }
        return found;
    }

    /** Finishes offsets whose dead letters have been written. */
    Change archive(List<Range> written) {
        List<Transition> transitions = new ArrayList<>();
        for (Range range : written) {
            for (Span<Death> span : archiving.remove(range.firstOffset(), range.lastOffset())) {
                reasonChars -= span.size() * span.value().reason.length();
                transitions.add(finished(span, 0));
            }
        }
        return change(transitions);
    }

    /** Finishes dead offsets that will get no dead letter. */
    Change drop(List<Range> givenUp) {
        givenUp.forEach(range ->
                archiving.within(range.firstOffset(), range.lastOffset()).forEach(span -> dropped += span.size()));
        return archive(givenUp);
    }

    /** Starts storing transitions, along with the skipped offsets. */
    Change change(List<Transition> transitions) {
        skipped.remove(0, Long.MAX_VALUE).forEach(span -> transitions.add(finished(span, span.value())));
        Change change = new Change(transitions);
        if (!change.isEmpty()) {
            storing += transitions.size();
            unstored.add(change);
        }
        return change;
    }

    private static Transition finished(Span<?> span, int generation) {
        return new Transition(new Range(span.first(), span.last(), Stage.FINISHED, 0, 0, generation, 0, ""), 0, 0);
    }

    /** Applies a change that is durable on a majority. Call at most once per change. */
    void stored(Change change) {
        storing -= change.transitions.size();
        unstored.remove(change);
        for (Transition transition : change.transitions) {
            ended.note(transition.range);
            place(transition);
        }
    }

    private void place(Transition transition) {
        Range range = transition.range;
        switch (range.stage()) {
            case AVAILABLE -> {
                if (range.dueTime() == 0) {
                    makeAvailable(transition);
                } else {
                    paused.add(transition);
                }
            }
            case EXHAUSTED, REJECTED ->
                archiving.put(
                        range.firstOffset(),
                        range.lastOffset(),
                        new Death(range.stage(), range.deliveryCount(), range.reason()));
            case FINISHED -> {}
        }
    }

    private void makeAvailable(Transition transition) {
        available.put(transition.range.firstOffset(), transition.range.lastOffset(), transition.history());
    }
}
