package io.gokafka.harness;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class StorageMixTest {
    private static List<Integer> inRocksDb(StorageMix mix, long seed) {
        return IntStream.rangeClosed(1, 5)
                .filter(number -> mix.isInRocksDb(number, seed))
                .boxed()
                .toList();
    }

    @Test
    void theSeedDecidesWhichBrokersOfAMixAreInRocksDb() {
        assertEquals(List.of(2, 4), inRocksDb(StorageMix.MIXED, 0));
        assertEquals(List.of(1, 3, 5), inRocksDb(StorageMix.MIXED, 1));
        assertEquals(List.of(), inRocksDb(StorageMix.FILE, 1));
        assertEquals(List.of(1, 2, 3, 4, 5), inRocksDb(StorageMix.ROCKSDB, 1));
    }
}
