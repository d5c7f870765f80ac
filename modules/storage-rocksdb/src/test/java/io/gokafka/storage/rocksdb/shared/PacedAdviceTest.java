package io.gokafka.storage.rocksdb.shared;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PacedAdviceTest {
    private static final Path FILE = Path.of("file");

    private final List<PageCache.Range> advised = new ArrayList<>();
    private long readUpTo = -1;
    private long mostWaitingReads;

    @ParameterizedTest
    @CsvSource({"131072, 1000, 16", "131072, 3, 16", "100, 1000, 64", "100, 1, 64"})
    void eachRangeIsAdvisedOnceAndFewReadsWaitInTheDisk(int length, int rangesOfACall, int waitingReads) {
        List<PageCache.Range> all = IntStream.range(0, 999)
                .mapToObj(i -> new PageCache.Range(2L * i * length, length))
                .toList();
        PacedAdvice paced = new PacedAdvice((_, ranges) -> note(ranges), (_, position) -> readUpTo = position);
        for (int i = 0; i < all.size(); i += rangesOfACall) {
            paced.willNeed(FILE, all.subList(i, Math.min(all.size(), i + rangesOfACall)));
        }
        assertEquals(all, advised);
        assertEquals(waitingReads, mostWaitingReads);
    }

    private void note(List<PageCache.Range> ranges) {
        advised.addAll(ranges);
        mostWaitingReads = Math.max(
                mostWaitingReads,
                advised.stream().filter(range -> range.position() > readUpTo).count());
    }
}
