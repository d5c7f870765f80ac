package io.gokafka.broker.feature.share;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.request.ShareState;
import io.gokafka.api.request.ShareState.Range;
import io.gokafka.api.request.ShareState.Stage;
import io.gokafka.broker.codec.ByteReader;
import io.gokafka.broker.state.FeatureLevel;
import io.gokafka.broker.state.StateRecord;
import io.gokafka.common.request.WriteShareStates.Outcome;
import io.gokafka.common.request.WriteShareStates.Write;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.OptionalInt;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Replaying the records of {@code __share_group_state}, through their bytes. */
final class ShareStatesTest {
    private static final ShareState.Key KEY = Moments.KEY;
    private static final StoredShare.Origin ORIGIN = new StoredShare.Origin(7, 3);
    private static final Range ACCEPTED = new Range(15, 19, Stage.FINISHED, 1, 0);

    private final ShareStates states = new ShareStates(() -> FeatureLevel.NEWEST);

    @Test
    void theWriteOfAnEarlierLeaderIsRefused() {
        replay(new ShareRecord.Opened(KEY, 1, 10, ORIGIN));
        Write late = write(ACCEPTED);
        replay(new ShareRecord.Opened(KEY, 2, 99, ORIGIN));
        replay(new ShareRecord.Opened(KEY, 1, -1, ORIGIN));
        replay(new ShareRecord.Written(late));
        assertEquals(Outcome.FENCED_TERM, states.check(late));
        assertEquals(new ShareState(KEY, late.epoch(), 2, 10, List.of(), 0, 0), state());
    }

    @Test
    void aWriteFromBeforeAResetOrADeletionIsRefusedInTheSameTerm() {
        List<ShareRecord> ends = List.of(
                new ShareRecord.Reset(KEY, 10, ORIGIN),
                new ShareRecord.TopicDeleted(KEY.group(), KEY.topicId()),
                new ShareRecord.GroupDeleted(KEY.group(), ShareRecord.GroupDeleted.ANY_VERSION));
        replay(new ShareRecord.Opened(KEY, 1, 10, ORIGIN));
        for (ShareRecord end : ends) {
            Write late = write(ACCEPTED);
            replay(end);
            states.restore(states.image());
            replay(new ShareRecord.Opened(KEY, 1, 10, ORIGIN));
            replay(new ShareRecord.Written(late));
            assertEquals(Outcome.FENCED_EPOCH, states.check(late));
            assertEquals(10, state().endOffset());
        }
    }

    @Test
    void aResetKeepsTheDeadRecordsThatItDoesNotDeliverAgain() {
        replay(new ShareRecord.Opened(KEY, 1, 10, ORIGIN));
        Range rejected = new Range(12, 12, Stage.REJECTED, 1, 0);
        replay(new ShareRecord.Written(
                write(rejected, new Range(14, 17, Stage.EXHAUSTED, 5, 0), new Range(19, 19, Stage.REJECTED, 1, 0))));
        replay(new ShareRecord.Reset(KEY, 16, ORIGIN));
        assertEquals(List.of(rejected, new Range(14, 15, Stage.EXHAUSTED, 5, 0)), state().ranges());
        assertEquals(16, state().endOffset());
    }

    @Test
    void anImportRemembersThePartitionsTermUntilALeaderOpensIt() {
        ShareRecord imported = new ShareRecord.Imported(new ShareState(KEY, 0, 0, 10, List.of(), 0, 0), ORIGIN, 5);
        assertEquals(FeatureLevel.REMOVALS, ShareCodec.encode(imported).needs());
        replay(imported);
        states.restore(states.image());
        assertTrue(QueueImport.isImported(state()));
        assertEquals(5, QueueImport.partitionTermOf(state()));

        replay(new ShareRecord.Opened(KEY, 5, -1, ORIGIN));
        assertEquals(5, state().term());
    }

    @Test
    void aLongNameCountsAsTheMemoryThatItTakes() {
        ShareState.Key key = new ShareState.Key("g".repeat(32_000), KEY.topicId(), 0);
        replay(new ShareRecord.Opened(key, 1, 10, ORIGIN));
        assertTrue(states.weight() > 300, "weight " + states.weight());
        replay(new ShareRecord.TopicDeleted(key.group(), key.topicId()));
        assertEquals(0, states.weight());
    }

    @Test
    void aGroupThatWasUsedSinceItsCheckIsNotDeleted() {
        replay(new ShareRecord.Opened(KEY, 1, 10, ORIGIN));
        long checked = states.version(KEY.group());
        replay(new ShareRecord.Opened(KEY, 1, -1, ORIGIN));
        replay(new ShareRecord.GroupDeleted(KEY.group(), checked));
        assertEquals(Set.of(KEY.group()), states.groups());
        replay(new ShareRecord.GroupDeleted(KEY.group(), states.version(KEY.group())));
        assertEquals(Set.of(), states.groups());
        assertEquals(0, states.weight());
    }

    @Test
    void aSnapshotKeepsEverything() {
        replay(new ShareRecord.Opened(KEY, 4, 10, ORIGIN));
        Range paused = new Range(20, 21, Stage.AVAILABLE, 2, 1_700_000_000_000L);
        Range rejected = new Range(12, 12, Stage.REJECTED, 1, 0);
        replay(new ShareRecord.Written(write(ACCEPTED, paused, rejected)));
        ShareStates restored = new ShareStates(() -> FeatureLevel.NEWEST);
        restored.restore(states.image());

        List<Range> ranges = List.of(
                new Range(10, 11, Stage.AVAILABLE, 0, 0), rejected, new Range(13, 14, Stage.AVAILABLE, 0, 0), paused);
        assertEquals(
                new ShareState(KEY, state().epoch(), 4, 22, ranges, 5, 6),
                restored.find(KEY).orElseThrow().toState());
        assertEquals(ORIGIN, restored.find(KEY).orElseThrow().origin());
        assertEquals(states.version(KEY.group()), restored.version(KEY.group()));
        assertEquals(states.weight(), restored.weight());
    }

    @Test
    void theWritesOfReceiptsGiveTheSameStateInAnyOrder() {
        Range rejected = new Range(11, 11, Stage.REJECTED, 1, 0, 1, 0, "no such user");
        Range lockedAgain = new Range(10, 10, Stage.AVAILABLE, 1, 500, 2, 400, "");
        List<Range> writes = new ArrayList<>(List.of(
                new Range(10, 12, Stage.AVAILABLE, 1, 900, 1, 400, ""),
                new Range(10, 10, Stage.AVAILABLE, 0, 0, 1, 0, ""),
                lockedAgain,
                rejected,
                new Range(12, 12, Stage.FINISHED, 2, 0, 3, 0, "")));
        for (int seed = 0; seed < 20; seed++) {
            Collections.shuffle(writes, new Random(seed));
            replay(new ShareRecord.GroupDeleted(KEY.group(), ShareRecord.GroupDeleted.ANY_VERSION));
            assertEquals(0, states.weight());
            replay(new ShareRecord.Opened(KEY, 1, 10, ORIGIN));
            writes.forEach(range -> replay(new ShareRecord.Written(write(range))));
            states.restore(states.image());
            assertEquals(List.of(lockedAgain, rejected), state().ranges());
            assertEquals(OptionalInt.of(3), new EndedJobs(state().ended()).generationAt(12));
        }
    }

    @Test
    void onlyReceiptsNeedANewerFormatThanThePreviousReleaseReads() {
        replay(new ShareRecord.Opened(KEY, 1, 10, ORIGIN));
        assertEquals(
                FeatureLevel.BASE,
                ShareCodec.encode(new ShareRecord.Written(write(ACCEPTED))).needs());
        assertEquals(ShareCodec.IMAGE_WITH_LOSSES, new ByteReader(states.image()).integer());
        Write locked = write(new Range(10, 10, Stage.AVAILABLE, 1, 900, 1, 400, ""));
        assertEquals(
                FeatureLevel.REMOVALS,
                ShareCodec.encode(new ShareRecord.Written(locked)).needs());
    }

    @Test
    void aStoredSnapshotWithoutLossCountsIsRead() {
        states.restore(HexFormat.of().parseHex("020202" + "02670202" + "020400" + "02081400" + "0a0c" + "0e06"));

        ShareState.Key key = new ShareState.Key("g", new UUID(1, 2), 0);
        StoredShare share = states.find(key).orElseThrow();
        assertEquals(new ShareState(key, 1, 4, 10, List.of(), 5, 6), share.toState());
        assertEquals(7, share.origin().index());
        assertEquals(3, share.origin().partitionCount());
    }

    @Test
    void anUnknownRecordStopsTheReplay() {
        assertThrows(IllegalArgumentException.class, () -> ShareCodec.decode(new byte[] {99}, new byte[0]));
    }

    private ShareState state() {
        return states.find(KEY).orElseThrow().toState();
    }

    private Write write(Range... ranges) {
        return new Write(KEY, state().epoch(), state().term(), List.of(ranges), 5, 6, 0, 0);
    }

    private void replay(ShareRecord record) {
        StateRecord bytes = ShareCodec.encode(record);
        states.replay(new io.gokafka.api.record.Record(0, 0, bytes.key(), bytes.value(), List.of()));
    }
}
