package io.gokafka.broker.feature.backups.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.objects.ObjectStore;
import io.gokafka.broker.metadata.ClusterImage.PartitionKey;
import io.gokafka.broker.tier.ObjectName;
import io.gokafka.broker.tier.TierLog;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class UploadedLogTest {
    private static final TierLog LOG = new TierLog(new UUID(1, 1), 0);
    private final UploadedLog uploaded = new UploadedLog(new PartitionKey(LOG.topic(), 0));

    private void add(long from, long end, long number, boolean isIndex) {
        uploaded.add(new ObjectStore.Listed(LOG.prefix() + new ObjectName(from, end, 1, number, number, isIndex), 100));
    }

    private List<String> ranges() {
        return uploaded.after(Manifest.Log.EMPTY).objects().stream()
                .map(each -> each.from() + "-" + each.end())
                .toList();
    }

    @Test
    void aMergedObjectStandsForItsParts() {
        add(5, 10, 1, false);
        add(10, 20, 2, false);
        add(20, 30, 3, false);
        add(5, 20, 4, false);
        assertEquals(List.of("5-20", "20-30"), ranges());
        assertEquals(Optional.empty(), uploaded.omission());
    }

    @Test
    void anIndexStandsForItsObjectsOnlyWhenAllAreThere() {
        LongStream.range(0, 128)
                .filter(offset -> offset != 100)
                .forEach(offset -> add(offset, offset + 1, offset, false));
        add(0, 64, 200, true);
        add(64, 128, 201, true);
        assertEquals(List.of("0-64", "64-65"), ranges().subList(0, 2));
        assertTrue(uploaded.omission().orElseThrow().startsWith("is missing offsets 100 to 100"));
    }

    @Test
    void theObjectsOfTwoHistoriesAreNotMixed() {
        add(0, 10, 1, false);
        uploaded.add(new ObjectStore.Listed(LOG.prefix() + "held", 5));
        assertEquals(List.of(), ranges());
        assertTrue(uploaded.omission().isPresent());
    }

    @Test
    void theObjectsOfAHistoryThatWasGivenUpAreLeftOut() {
        add(0, 30, 1, false);
        add(0, 10, 2, false);
        uploaded.leaveOut(ByteBuffer.allocate(16).putLong(2).putLong(1).flip());
        assertEquals(List.of("0-10"), ranges());
    }
}
