package io.gokafka.broker.feature.backups.restore;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.broker.feature.backups.metadata.SkippedOffsets;
import io.gokafka.broker.metadata.ClusterImage.PartitionKey;
import io.gokafka.common.request.DescribeRestoredLogs;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class GapsTest {
    private static final PartitionKey KEY = new PartitionKey(new UUID(1, 2), 0);
    private final List<SkippedOffsets> ranges = new ArrayList<>();

    private void add(long from, long end) {
        Gaps.add(ranges, KEY, new DescribeRestoredLogs.Gap(from, end, 1));
    }

    @Test
    void aGapThatANewLeaderReportsAgainCountsOnce() {
        add(5, 10);
        add(6, 10);
        add(5, 12);
        assertEquals(List.of(new SkippedOffsets(KEY, 5, 12, 7, 1)), ranges);
    }

    @Test
    void theRangesAreBoundedAndStillCountEachOffset() {
        IntStream.range(0, 3_000).forEach(i -> add(10L * i, 10L * i + 2));
        assertEquals(Gaps.MAX_RANGES, ranges.size());
        assertEquals(6_000, ranges.stream().mapToLong(SkippedOffsets::count).sum());
        assertEquals(29_992, ranges.getLast().end());
    }
}
