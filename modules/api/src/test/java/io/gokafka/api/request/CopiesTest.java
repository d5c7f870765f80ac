package io.gokafka.api.request;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class CopiesTest {
    private record Colliding(int number, AtomicLong comparisons) implements Comparable<Colliding> {
        @Override
        public boolean equals(Object other) {
            comparisons.incrementAndGet();
            return other instanceof Colliding that && number == that.number;
        }

        @Override
        public int hashCode() {
            return 1;
        }

        @Override
        public int compareTo(Colliding other) {
            return Integer.compare(number, other.number);
        }
    }

    @Test
    void keysWithOneHashCodeAreNotComparedEachWithEach() {
        AtomicLong comparisons = new AtomicLong();
        Set<Colliding> keys = new HashSet<>();
        for (int i = 0; i < 4000; i++) {
            keys.add(new Colliding(i, comparisons));
        }
        comparisons.set(0);
        Set<Colliding> copy = Copies.of(keys);
        assertTrue(comparisons.get() < 4000 * 50, comparisons + " comparisons");
        assertEquals(keys, copy);
    }
}
