package io.gokafka.broker.partition;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.api.request.TieredObject;
import io.gokafka.api.storage.LogSegment;
import io.gokafka.broker.tier.TierChange;
import io.gokafka.broker.tier.TierList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class TierSegmentsTest {
    private static final TierList TIER = TierList.NONE.after(
            new TierChange.Append(0, new TieredObject(0, 10, 1, 0, 7, 900, 0, 900, 0, 0, 0), List.of()));

    /** The first stored segment has the 900 uploaded bytes, and one more byte for each further offset. */
    private static List<Long> sizes(long firstStoredOffset) {
        List<LogSegment> stored = List.of(
                new LogSegment(1, firstStoredOffset, 100, 990, 0, false), new LogSegment(9, 100, 120, 20, 0, true));
        return TierSegments.all(TIER, stored).stream()
                .map(LogSegment::sizeInBytes)
                .toList();
    }

    @Test
    void uploadedBytesThatAreStillOnTheDiskDoNotCountTwiceForRetention() {
        assertEquals(List.of(900L, 0L, 20L), sizes(0));
        assertEquals(List.of(900L, 0L, 20L), sizes(10), "a segment's size includes its dropped entries");
    }

    @Test
    void anObjectEndsWithALargeSegmentOrWithTheLastSmallSegmentThatFits() {
        List<LogSegment> stored = List.of(
                new LogSegment(1, 0, 100, 5_000, 0, false),
                new LogSegment(2, 100, 110, 400, 0, false),
                new LogSegment(3, 110, 120, 400, 0, false),
                new LogSegment(4, 120, 130, 400, 0, false),
                new LogSegment(5, 130, 140, 1, 0, true));

        assertEquals(
                List.of(100L, 100L, 120L, 130L, Long.MAX_VALUE),
                Stream.of(0, 99, 100, 115, 130)
                        .map(from -> TierSegments.objectLimit(from, stored, 1_000))
                        .toList());
    }
}
