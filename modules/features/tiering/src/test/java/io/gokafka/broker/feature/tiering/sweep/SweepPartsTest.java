package io.gokafka.broker.feature.tiering.sweep;

import static io.gokafka.broker.feature.tiering.sweep.InventedStore.FIRST;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.broker.feature.tiering.store.StoreMeter;
import io.gokafka.broker.tier.ObjectName;
import io.gokafka.broker.tier.TierList;
import io.gokafka.broker.tier.TierLog;
import io.gokafka.common.request.FindUnlistedObjects.Missing;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

final class SweepPartsTest {
    private static ListComparison compare(InventedStore store, TierList list) throws InterruptedException {
        ListComparison comparison =
                new ListComparison(store.tiers, FIRST, new ObjectClassifier(list, 0, 2, List.of(), Agreement.NONE));
        store.tiers.list(
                FIRST.prefix(), key -> comparison.add(key, ObjectName.ofKey(key).orElseThrow()));
        comparison.askIndexes();
        return comparison;
    }

    private static StoredLog stored(InventedStore store) throws InterruptedException {
        return StoredLog.listAll(store.tiers).values().iterator().next();
    }

    @Test
    void anUnlistedObjectHidesNoMissingObjectInAnIndex() throws InterruptedException {
        InventedStore store = new InventedStore(1, 128);
        TierList list = store.indexed(1_280);
        assertEquals(ObjectCount.digestOf(list), stored(store).digest());
        assertEquals(Optional.empty(), compare(store, list).missing(list, 0));
        assertEquals(0, store.tiers.meter().calls(StoreMeter.Kind.GET));

        store.present.clear(70);
        String unlisted = FIRST.prefix() + new ObjectName(800, 810, 1, 80, -1, false);
        store.put(unlisted, ByteBuffer.allocate(1));

        assertEquals(list.objectCount(), stored(store).objects());
        assertNotEquals(ObjectCount.digestOf(list), stored(store).digest());
        ListComparison comparison = compare(store, list);
        assertEquals(List.of(unlisted), comparison.unlisted());
        assertEquals(Optional.of(new Missing(1, 700, 710, 710, false)), comparison.missing(list, 0));
        assertEquals(Optional.empty(), comparison.missing(list, 710), "retention has passed the object meanwhile");
        assertEquals(
                Optional.empty(), comparison.missing(TierList.NONE, 0), "the list has dropped the object meanwhile");
    }

    @Test
    void aLargeLossIsToldExactlyWithABoundedNumberOfReads() throws InterruptedException {
        InventedStore store = new InventedStore(1, 64 * 200);
        TierList list = store.indexed(120_000);
        store.present.clear(0, 10_001);
        store.present.clear(12_500); // still on the disks

        assertEquals(
                Optional.of(new Missing(10_002, 0, 125_010, 100_010, false)),
                compare(store, list).missing(list, 0));
        assertEquals(100, store.tiers.meter().calls(StoreMeter.Kind.GET));
    }

    @Test
    void anOperatorsDecisionsNeedNoDeletionAndCoverNoLaterLoss() throws InterruptedException {
        InventedStore store = new InventedStore(1, 0);
        OperatorMarkers marks = new OperatorMarkers(store.tiers, FIRST);
        store.tiers.mark(FIRST, StoredLog.HELD);
        assertTrue(marks.isHeld());
        marks.endHold();
        assertFalse(marks.isHeld());

        marks.accept(new Missing(2, 10, 30, 30, false));
        assertTrue(marks.withAcceptance(new Missing(1, 20, 30, 30, false)).isAccepted());
        assertFalse(marks.withAcceptance(new Missing(3, 0, 30, 30, false)).isAccepted());
        assertFalse(marks.withAcceptance(new Missing(2, 20, 40, 40, false)).isAccepted());
    }

    @Test
    void aLongDeletionListsOnceForEachBatchAndSparesLaterTerms() throws InterruptedException {
        int batch = 100;
        InventedStore store = new InventedStore(1, batch + 20);
        StoredLog stored = stored(store);
        store.put(FIRST.prefix() + new ObjectName(0, 10, 2, batch + 15, -1, false), ByteBuffer.allocate(1));

        new Deletions(store.tiers, 1, batch).deleteBelow(stored, 10L * (batch + 10));

        assertEquals(10, store.present.cardinality());
        assertEquals(3, store.listings);
    }

    @Test
    @Tag("long")
    void twelveMillionObjectsAreListedOnceAndNotKept() throws InterruptedException {
        InventedStore store = new InventedStore(1_000, 12_000);
        long before = usedHeap();
        Map<TierLog, StoredLog> logs = StoredLog.listAll(store.tiers);

        assertTrue(usedHeap() - before < 16 << 20);
        assertEquals(
                12_000_000, logs.values().stream().mapToLong(StoredLog::objects).sum());
        assertEquals(1, store.listings);
    }

    private static long usedHeap() {
        System.gc();
        return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }
}
