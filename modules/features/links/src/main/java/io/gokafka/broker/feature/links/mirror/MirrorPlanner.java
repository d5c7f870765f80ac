package io.gokafka.broker.feature.links.mirror;

import io.gokafka.api.record.InvalidBatchException;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.source.Fetched;
import io.gokafka.api.source.SourceReader;
import io.gokafka.broker.partition.state.CopyHistory;
import io.gokafka.broker.partition.state.CopyNote;
import io.gokafka.broker.partition.write.CopiedBatch;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;

/**
 * Turns the source's responses into steps for one mirror partition. It does no I/O and assumes that its steps succeed, so after a failure a
 * new planner starts from the log.
 *
 * <p>Times are epoch milliseconds. Not thread-safe.
 */
final class MirrorPlanner {
    /**
     * A source that was compacted long ago has gaps everywhere. Without this minimum, a tiny {@code delete.retention.ms} would stop every
     * first pass.
     */
    static final Duration MIN_FIRST_PASS = Duration.ofMinutes(1);

    /** A compacted mirror records that it is complete at most this often. */
    static final Duration MIN_NOTE_INTERVAL = Duration.ofSeconds(10);

    /**
     * What the topic's settings and the operator allow.
     *
     * @param tombstoneMillis {@code delete.retention.ms}; empty if the topic is not compacted
     * @param acceptedBelow the offset below which an operator has accepted missing records
     */
    record Rules(OptionalLong tombstoneMillis, long acceptedBelow) {}

    /**
     * The state of the log when the planner starts.
     *
     * @param history empty if no link has written to the log
     */
    record Log(Optional<CopyHistory> history, long start, long end, boolean hasOpenTransaction) {}

    /** The steps to take, and the stop that follows them. */
    record Plan(List<MirrorStep> steps, Optional<MirrorStop> stop) {}

    private final Log first;
    private final Completeness completeness;
    private final List<MirrorStep> steps = new ArrayList<>();
    private CopyNote note;
    private boolean isNoted;
    private int lastEpoch;
    private boolean hasRecords;
    private long start;
    private long end;

    /** Above {@link #end} if the source starts later. The source's first batch may begin below its start offset. */
    private long fetchOffset;

    MirrorPlanner(Log log, long now) {
        this.first = log;
        this.note = log.history()
                .map(CopyHistory::note)
                .orElse(new CopyNote(CopyNote.Stage.FIRST_PASS, CopyNote.NO_EPOCH, now, false));
        this.isNoted = log.history().isPresent();
        this.lastEpoch = log.history().map(CopyHistory::lastEpoch).orElse(CopyNote.NO_EPOCH);
        this.hasRecords = log.history().filter(CopyHistory::hasRecords).isPresent();
        this.completeness = new Completeness(note.completeAt());
        this.start = log.start();
        this.end = log.end();
        this.fetchOffset = end;
    }

    /** The stop that an earlier leader wrote to the log. */
    Optional<MirrorStop> storedStop() {
        return note.stage() == CopyNote.Stage.DIVERGED
                ? Optional.of(Stops.lostRecords(end, OptionalLong.empty()))
                : Optional.empty();
    }

    /** What to fetch from the source. */
    SourceReader.Position position(UUID sourceTopic) {
        return new SourceReader.Position(sourceTopic, fetchOffset, lastEpoch);
    }

    /**
     * Plans the steps for the source's response to {@link #position}.
     *
     * @param askedAt a time before the request was sent
     */
    Plan plan(Fetched fetched, Rules rules, long askedAt, long now) {
        Optional<MirrorStop> stop = switch (fetched) {
            case Fetched.Batches batches -> copy(batches, rules, askedAt, now);
            case Fetched.BeforeStart(long sourceStart) -> jumpTo(sourceStart, rules, askedAt);
            case Fetched.Diverged(long agreed) -> diverged(agreed);
            case Fetched.Recreated _ -> Optional.of(Stops.recreated());
            case Fetched.Unreadable(long offset, String why) -> Optional.of(Stops.badBatch(offset, why));
            case Fetched.Failed _ -> Optional.empty();
        };
        Plan plan = new Plan(List.copyOf(steps), stop);
        steps.clear();
        return plan;
    }

    /** The stop is written to the log, because the source may grow past the mirror's end again and look intact to a later leader. */
    private Optional<MirrorStop> diverged(long agreed) {
        write(CopyNote.Stage.DIVERGED, note.epoch(), false);
        return Optional.of(Stops.lostRecords(end, OptionalLong.of(agreed)));
    }

    private Optional<MirrorStop> jumpTo(long sourceStart, Rules rules, long askedAt) {
        if (sourceStart <= fetchOffset) {
            return Optional.empty();
        }
        if (hasRecords || note.stage() != CopyNote.Stage.FIRST_PASS) {
            // A first pass loses nothing here, because a mirror follows the source's start offset. An accepted gap may
            // have grown since.
            if (note.stage() != CopyNote.Stage.FIRST_PASS && end >= rules.acceptedBelow()) {
                return Optional.of(Stops.gap(end, sourceStart));
            }
            // The markers of open transactions may be in the gap, so the records are deleted before the transactions
            // are ended.
            followStart(end);
            completeness.restart(askedAt);
            write(CopyNote.Stage.FIRST_PASS, CopyNote.NO_EPOCH, true);
        }
        fetchOffset = sourceStart;
        lastEpoch = CopyNote.NO_EPOCH;
        return Optional.empty();
    }

    private Optional<MirrorStop> copy(Fetched.Batches fetched, Rules rules, long askedAt, long now) {
        followStart(fetched.start()); // first, because it frees space on a full disk
        if (!hasRecords || start == end) {
            completeness.restart(askedAt);
        }
        for (RecordBatch batch : fetched.batches()) {
            Optional<MirrorStop> stop = copy(batch, fetched.end(), rules, now);
            if (stop.isPresent()) {
                return stop;
            }
        }
        if (fetchOffset > end && fetched.end() == fetchOffset) {
            writeEpoch(CopyNote.NO_EPOCH); // the source is empty, and starts there
            skipTo(fetchOffset);
        }
        followStart(fetched.start());
        boolean hasReachedAnEnd = completeness.observe(fetched.end(), askedAt, end);
        if (note.stage() == CopyNote.Stage.FIRST_PASS && fetched.end() == end) {
            write(CopyNote.Stage.FOLLOWING, note.epoch(), false);
        } else if (hasReachedAnEnd && isNoteDue(rules)) {
            write(note.stage(), note.epoch(), false);
        }
        return Optional.empty();
    }

    private Optional<MirrorStop> copy(RecordBatch batch, long sourceEnd, Rules rules, long now) {
        Optional<CopiedBatch> checked;
        try {
            checked = CopiedBatch.check(batch);
        } catch (InvalidBatchException e) {
            return Optional.of(Stops.badBatch(batch.baseOffset(), String.valueOf(e.getMessage())));
        }
        if (batch.nextOffset() <= end) {
            return Optional.empty();
        }
        if (checked.isPresent() && batch.baseOffset() < end) {
            return diverged(batch.baseOffset()); // compaction never moves the boundaries of a batch that has records
        }
        boolean lacksRecords = batch.baseOffset() > fetchOffset || batch.recordCount() <= batch.lastOffsetDelta();
        if (lacksRecords && mayMissTombstones(rules, now) && !acceptLoss(rules, now)) {
            return Optional.of(Stops.behindCompaction(
                    end,
                    Math.max(sourceEnd, batch.nextOffset()),
                    rules.tombstoneMillis().orElseThrow()));
        }
        writeEpoch(Math.max(CopyNote.NO_EPOCH, batch.leaderEpoch()));
        skipTo(checked.isPresent() ? batch.baseOffset() : batch.nextOffset());
        checked.ifPresent(copied -> steps.add(new MirrorStep.Append(copied)));
        hasRecords |= checked.isPresent();
        lastEpoch = note.epoch();
        end = batch.nextOffset();
        fetchOffset = Math.max(fetchOffset, end);
        return Optional.empty();
    }

    private boolean mayMissTombstones(Rules rules, long now) {
        long least = note.stage() == CopyNote.Stage.FIRST_PASS ? MIN_FIRST_PASS.toMillis() : 0;
        return start < end
                && hasRecords
                && rules.tombstoneMillis().isPresent()
                && now - completeness.since()
                        > Math.max(least, rules.tombstoneMillis().getAsLong());
    }

    /** Open transactions are known only as of the log's end when the planner started, which is where a stopped mirror still is. */
    private boolean acceptLoss(Rules rules, long now) {
        if (end >= rules.acceptedBelow() || end != first.end() || first.hasOpenTransaction()) {
            return false;
        }
        completeness.restart(now);
        write(CopyNote.Stage.FIRST_PASS, note.epoch(), false);
        return true;
    }

    private boolean isNoteDue(Rules rules) {
        return rules.tombstoneMillis().isPresent()
                && completeness.since() - note.completeAt()
                        > Math.max(
                                MIN_NOTE_INTERVAL.toMillis(),
                                rules.tombstoneMillis().getAsLong() / 4);
    }

    /** The note precedes the hole, because the offsets in a gap may belong to the later epoch. */
    private void writeEpoch(int epoch) {
        if (!isNoted || epoch != note.epoch()) {
            write(note.stage(), epoch, false);
        }
    }

    private void write(CopyNote.Stage stage, int epoch, boolean dropsTransactions) {
        note = new CopyNote(stage, epoch, completeness.since(), dropsTransactions);
        isNoted = true;
        steps.add(new MirrorStep.Note(note));
    }

    private void skipTo(long offset) {
        if (offset <= end) {
            return;
        }
        if (!steps.isEmpty() && steps.getLast() instanceof MirrorStep.SkipTo) {
            steps.removeLast();
        }
        steps.add(new MirrorStep.SkipTo(offset));
        end = offset;
    }

    private void followStart(long sourceStart) {
        long next = Math.min(sourceStart, end);
        if (next > start) {
            steps.add(new MirrorStep.StartAt(next));
            start = next;
        }
    }
}
