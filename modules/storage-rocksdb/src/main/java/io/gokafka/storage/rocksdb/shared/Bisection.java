package io.gokafka.storage.rocksdb.shared;

import java.util.function.IntPredicate;

/** Binary search by a test. */
final class Bisection {
    private Bisection() {}

    /** The first position below {@code count} that passes a test which all later positions pass too; {@code count} when none does. */
    static int first(int count, IntPredicate test) {
        int low = 0;
        int high = count;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (test.test(middle)) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return low;
    }
}
