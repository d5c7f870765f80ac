package io.gokafka.broker.feature.tiering.read;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.broker.tier.TierLog;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class ReadAheadTest {
    private static final TierLog LOG = new TierLog(new UUID(1, 2), 0);

    private long now;
    private final ReadAhead paces = new ReadAhead(() -> now);

    private List<Integer> read(int from, int end, int millisForAChunk) {
        return IntStream.range(from, end)
                .mapToObj(offset -> {
                    now += TimeUnit.MILLISECONDS.toNanos(millisForAChunk);
                    return paces.finished(LOG, offset, offset + 1L);
                })
                .toList();
    }

    @Test
    void readAheadFollowsThePaceOfEachReader() {
        assertEquals(List.of(0, 1, 3, 7, 8), read(0, 5, 30));
        assertEquals(List.of(0), read(100, 101, 0), "another reader of the partition");
        assertEquals(List.of(2, 2), read(5, 7, 1_000));
        assertEquals(List.of(0, 0), read(7, 9, 3_000));
    }
}
