package io.gokafka.broker.feature.links.mirror;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.record.FilteredBatch;
import io.gokafka.api.record.Hole;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.source.Fetched;
import io.gokafka.api.source.SourceReader;
import io.gokafka.api.source.SourceTopics;
import io.gokafka.broker.fake.TestBatches;
import io.gokafka.broker.feature.links.mirror.MirrorPlanner.Plan;
import io.gokafka.broker.feature.links.mirror.MirrorPlanner.Rules;
import io.gokafka.broker.partition.state.CopyHistory;
import io.gokafka.broker.partition.state.CopyNote;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** The decisions that depend on time, or on what an earlier leader has left. */
final class MirrorPlannerTest {
    private static final long HOUR = Duration.ofHours(1).toMillis();
    private static final Rules COMPACTED = new Rules(OptionalLong.of(HOUR), 0);
    private static final Rules DELETED = new Rules(OptionalLong.empty(), 0);

    /** A mirror that has the offsets below 10, from epoch 1, and was complete at time 0. */
    private static MirrorPlanner planner(CopyNote.Stage stage, boolean hasOpenTransaction) {
        CopyHistory history = new CopyHistory(new CopyNote(stage, 1, 0, false), 1, true, 0, Optional.empty(), false);
        return new MirrorPlanner(new MirrorPlanner.Log(Optional.of(history), 0, 10, hasOpenTransaction), 0);
    }

    private static MirrorPlanner following() {
        return planner(CopyNote.Stage.FOLLOWING, false);
    }

    private static RecordBatch batch(long offset, int epoch) {
        RecordBatch batch = TestBatches.keyed(0, "a=1", "b=2");
        batch.assign(offset, epoch);
        return batch;
    }

    private static Plan plan(MirrorPlanner planner, Rules rules, long time, long sourceEnd, RecordBatch... batches) {
        return planner.plan(new Fetched.Batches(List.of(batches), 0, sourceEnd, sourceEnd), rules, time, time);
    }

    private static Optional<MirrorStop.Kind> stopOf(Plan plan) {
        return plan.stop().map(MirrorStop::kind);
    }

    @Test
    void aNewEpochIsNotedBeforeItsGap() {
        MirrorPlanner planner = following();
        List<MirrorStep> steps = plan(planner, DELETED, 0, 99, batch(20, 2)).steps();
        assertEquals(
                List.of(
                        new MirrorStep.Note(new CopyNote(CopyNote.Stage.FOLLOWING, 2, 0, false)),
                        new MirrorStep.SkipTo(20)),
                steps.subList(0, 2));
        assertEquals(new SourceReader.Position(SourceTopics.NO_ID, 22, 2), planner.position(SourceTopics.NO_ID));
    }

    @Test
    void aHoleOfTheSourceIsCutToTheEndButRecordsAreNot() {
        assertEquals(
                List.of(new MirrorStep.SkipTo(15)),
                plan(following(), DELETED, 0, 99, Hole.of(4, 5, 10, 1)).steps());
        Plan across = plan(following(), DELETED, 0, 99, batch(9, 1));
        assertEquals(Optional.of(MirrorStop.Kind.SOURCE_LOST_RECORDS), stopOf(across));
        assertEquals(List.of(new MirrorStep.Note(new CopyNote(CopyNote.Stage.DIVERGED, 1, 0, false))), across.steps());
        assertTrue(planner(CopyNote.Stage.DIVERGED, false).storedStop().isPresent());
    }

    @Test
    void onlyACopyThatIsLateAndMeetsCompactedRecordsStops() {
        Optional<MirrorStop.Kind> behind = Optional.of(MirrorStop.Kind.BEHIND_COMPACTION);
        RecordBatch thinned = FilteredBatch.of(batch(10, 1), record -> record.offset() == 11);
        assertEquals(behind, stopOf(plan(following(), COMPACTED, HOUR + 1, 99, batch(11, 1))));
        assertEquals(behind, stopOf(plan(following(), COMPACTED, HOUR + 1, 99, thinned)));
        assertEquals(Optional.empty(), stopOf(plan(following(), COMPACTED, HOUR, 99, batch(11, 1))));
        assertEquals(Optional.empty(), stopOf(plan(following(), COMPACTED, HOUR + 1, 99, batch(10, 1))));
        assertEquals(Optional.empty(), stopOf(plan(following(), DELETED, HOUR + 1, 99, batch(11, 1))));
    }

    @Test
    void aCopyThatIsAlwaysALittleBehindIsNotLate() {
        MirrorPlanner planner = following();
        for (int i = 0; i < 20; i++) {
            long offset = 11 + 3L * i;
            assertEquals(
                    Optional.empty(),
                    plan(planner, COMPACTED, i * HOUR / 4, offset + 4, batch(offset, 1))
                            .stop());
        }
    }

    @Test
    void anIdleCompactedCopyNotesThatItIsComplete() {
        MirrorPlanner planner = following();
        assertEquals(List.of(), plan(planner, COMPACTED, HOUR / 4, 10).steps());
        assertEquals(List.of(), plan(planner, COMPACTED, HOUR / 3, 9).steps(), "the source's end is not confirmed");
        assertEquals(
                List.of(new MirrorStep.Note(new CopyNote(CopyNote.Stage.FOLLOWING, 1, HOUR / 2, false))),
                plan(planner, COMPACTED, HOUR / 2, 10).steps());
    }

    @Test
    void aFirstPassHasAMinuteAtLeast() {
        Rules tiny = new Rules(OptionalLong.of(100), 0);
        MirrorPlanner planner = planner(CopyNote.Stage.FIRST_PASS, false);
        assertEquals(
                Optional.empty(), plan(planner, tiny, 60_000, 99, batch(11, 1)).stop());
        assertTrue(plan(planner, tiny, 60_001, 99, batch(14, 1)).stop().isPresent());
    }

    @Test
    void lostMarkersCannotBeAccepted() {
        Rules accepted = new Rules(OptionalLong.of(HOUR), 99);
        assertEquals(
                Optional.empty(),
                plan(following(), accepted, 2 * HOUR, 99, batch(11, 1)).stop());
        Plan open = plan(planner(CopyNote.Stage.FOLLOWING, true), accepted, 2 * HOUR, 99, batch(11, 1));
        assertEquals(
                OptionalLong.empty(),
                Stops.withChoice(open.stop().orElseThrow(), true).gapEnd());
    }

    @Test
    void anAcceptedGapMayGrowButDoesNotCoverALaterOne() {
        Plan grown = following().plan(new Fetched.BeforeStart(30), new Rules(OptionalLong.empty(), 20), 0, 0);
        assertEquals(Optional.empty(), grown.stop());
        Plan later = following().plan(new Fetched.BeforeStart(30), new Rules(OptionalLong.empty(), 10), 0, 0);
        assertEquals(new Plan(List.of(), Optional.of(Stops.gap(10, 30))), later);
    }

    @Test
    void aFirstPassGoesOnBehindTheSourcesRetentionUntilItHasReachedTheEnd() {
        MirrorPlanner planner = planner(CopyNote.Stage.FIRST_PASS, false);
        assertEquals(
                Optional.empty(), plan(planner, DELETED, 0, 20, batch(10, 1)).stop());
        for (long start : List.of(30L, 60L)) {
            assertEquals(Optional.empty(), stopOf(planner.plan(new Fetched.BeforeStart(start), DELETED, 0, 0)));
            assertEquals(start, planner.position(SourceTopics.NO_ID).offset());
            assertEquals(Optional.empty(), stopOf(plan(planner, DELETED, 0, start + 4, batch(start, 1))));
        }
        assertEquals(Optional.empty(), stopOf(plan(planner, DELETED, 0, 64, batch(62, 1))));
        assertEquals(
                Optional.of(MirrorStop.Kind.GAP), stopOf(planner.plan(new Fetched.BeforeStart(90), DELETED, 0, 0)));
    }
}
