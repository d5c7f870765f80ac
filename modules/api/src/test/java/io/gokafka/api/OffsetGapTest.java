package io.gokafka.api;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class OffsetGapTest {
    private static final List<OffsetGap> GAPS =
            List.of(new OffsetGap(3, 6), new OffsetGap(6, 8), new OffsetGap(10, 15));

    private static long count(long start, long end) {
        return LongStream.range(start, end)
                .filter(offset -> GAPS.stream().noneMatch(gap -> gap.from() <= offset && offset < gap.to()))
                .count();
    }

    @Test
    void countingAndSteppingBackSkipTheGaps() {
        for (long end = 0; end < 20; end++) {
            for (long other = 0; other < 20; other++) {
                assertEquals(count(other, end), OffsetGap.countOutside(GAPS, other, end));
                assertEquals(other, count(OffsetGap.stepBack(GAPS, end, other), end));
            }
        }
    }
}
