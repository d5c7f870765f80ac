package io.gokafka.broker.tier;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.api.record.ControlBatch;
import io.gokafka.api.request.TieredObject;
import io.gokafka.common.request.DescribeLeaders;
import java.util.List;
import org.junit.jupiter.api.Test;

final class TierListTest {
    private static final DescribeLeaders.Recovery RECOVERY = new DescribeLeaders.Recovery(70_000, 10, 99);

    private static TierChange append(long number, long from, long end, long term) {
        return new TierChange.Append(
                number,
                new TieredObject(from, end, term, number, from, 9, 0, 5, 0, 0, 0),
                List.of(new TierList.Term(term, from)));
    }

    /** Each change and each list passes through its bytes. */
    private static TierList after(TierList list, TierChange... changes) {
        TierList changed = list;
        for (TierChange change : changes) {
            TierChange stored = TierCodec.change(
                    ControlBatch.of(TierCodec.toBatch(change, 0)).value());
            changed = TierCodec.list(TierCodec.toBytes(changed.after(stored)));
        }
        return changed;
    }

    private static TierList twoObjects() {
        return after(TierList.NONE, append(0, 0, 10, 1), append(1, 10, 20, 70_000));
    }

    @Test
    void aChangeThatWasDecidedFromAnEarlierListDoesNotCount() {
        assertEquals(twoObjects(), after(twoObjects(), append(1, 10, 15, 70_000), new TierChange.Clear(0)));
    }

    @Test
    void onlyListedRecordsLeaveTheDisks() {
        assertEquals(
                20,
                after(twoObjects(), new TierChange.MoveLocalStart(2, 25, List.of()))
                        .localStart());
    }

    @Test
    void aRecoveryIsKnownUntilRetentionPassesItsOffset() {
        TierList list = after(
                twoObjects(),
                new TierChange.MoveLocalStart(2, 10, List.of(RECOVERY)),
                new TierChange.MoveLocalStart(3, 20, List.of(RECOVERY)));
        assertEquals(List.of(RECOVERY), list.startingAt(10).recoveries());
        assertEquals(List.of(), list.startingAt(11).recoveries());
    }
}
