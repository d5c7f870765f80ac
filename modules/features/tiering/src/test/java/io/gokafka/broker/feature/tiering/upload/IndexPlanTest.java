package io.gokafka.broker.feature.tiering.upload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.request.TieredObject;
import io.gokafka.broker.feature.tiering.store.ObjectFormat;
import io.gokafka.broker.tier.TierChange;
import io.gokafka.broker.tier.TierCodec;
import io.gokafka.broker.tier.TierList;
import io.gokafka.broker.tier.TierLog;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class IndexPlanTest {
    private static final TierLog LOG = new TierLog(new UUID(1, 2), 0);

    private static TierList appended(TierList list) {
        TieredObject object =
                new TieredObject(list.end(), list.end() + 1, 1, list.changes(), list.changes(), 1, 0, 10, 0, 0, 0);
        return list.after(new TierChange.Append(list.changes(), object, List.of()));
    }

    @Test
    void aListStaysShortAndKeepsItsOffsetsAndBytes() {
        TierList list = TierList.NONE;
        for (int i = 0; i < 6_400; i++) {
            list = appended(list);
            List<TieredObject> next = IndexPlan.next(list.objects());
            if (!next.isEmpty()) {
                list = list.after(new TierChange.Replace(
                        list.changes(),
                        List.of(ObjectFormat.index(LOG, next, 1, list.changes()).object())));
            }
        }

        assertEquals(IndexPlan.INDEXED + 99, list.objects().size());
        assertFalse(list.objects().getFirst().isIndex());
        assertEquals(6_400, list.end());
        assertEquals(64_000, list.bytes());
        assertEquals(list, TierCodec.list(TierCodec.toBytes(list)));
    }

    @Test
    void aChangeFromAnotherStateOfTheListDoesNotCount() {
        TierList list = appended(appended(TierList.NONE));

        assertEquals(list, list.after(new TierChange.Clear(1)));
        assertTrue(list.after(new TierChange.Clear(2)).isEmpty());
    }
}
