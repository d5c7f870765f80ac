package io.gokafka.broker.partition;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class UnsavedBytesTest {
    private static final int MIB = 1 << 20;

    private final UnsavedBytes broker = new UnsavedBytes();

    private UnsavedBytes.Share partitionWith(int mebibytes) {
        UnsavedBytes.Share share = broker.share();
        share.add(mebibytes * MIB);
        return share;
    }

    @Test
    void aPartitionAloneSavesAfter64MiB() {
        assertFalse(partitionWith(63).isSnapshotDue(0));
        assertTrue(partitionWith(64).isSnapshotDue(0));
    }

    @Test
    void aHundredBusyPartitionsLeaveAboutOneGibibyteToRead() {
        List<UnsavedBytes.Share> shares =
                Stream.generate(broker::share).limit(100).toList();
        int[] unsaved = new int[shares.size()];
        for (int append = 0; append < 20_000; append++) {
            int partition = append % shares.size();
            shares.get(partition).add(MIB);
            unsaved[partition]++;
            if (shares.get(partition).isSnapshotDue(100)) {
                shares.get(partition).clear();
                unsaved[partition] = 0;
            }
            assertTrue(Arrays.stream(unsaved).sum() <= 1_100, "after " + append + " MiB");
        }
    }

    @Test
    void fewBytesAndLargeStatesAreNotSavedEarly() {
        UnsavedBytes.Share others = partitionWith(1_024);
        assertFalse(partitionWith(7).isSnapshotDue(0));
        UnsavedBytes.Share partition = partitionWith(8);
        assertTrue(partition.isSnapshotDue(0));
        assertFalse(partition.isSnapshotDue(MIB));

        others.clear();
        assertFalse(partition.isSnapshotDue(0));
    }
}
