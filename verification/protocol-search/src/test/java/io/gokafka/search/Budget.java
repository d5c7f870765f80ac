package io.gokafka.search;

import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** How often each {@link Event} may still happen. Each event has four bits of a {@code long}, because the search keeps a budget for each state. */
final class Budget {
    /** The count of an event without a bound. */
    static final int ANY = 7;

    /** The unused top bit of each count. A subtraction clears this bit where a count is too small. */
    private static final long BORROW = 0x8888_8888_8888_8888L;

    private Budget() {}

    static long with(long budget, Event event, int count) {
        Objects.checkIndex(count, ANY + 1);
        return budget + ((long) (count - left(budget, event)) << shift(event));
    }

    static int left(long budget, Event event) {
        return (int) (budget >>> shift(event)) & ANY;
    }

    @SuppressWarnings("EnumOrdinal") // a budget is never stored
    private static int shift(Event event) {
        return 4 * event.ordinal();
    }

    static long spend(long budget, Event event) {
        int left = left(budget, event);
        return left == ANY ? budget : with(budget, event, left - 1);
    }

    /** Whether a budget allows all that another budget allows. */
    static boolean covers(long budget, long other) {
        return (((budget | BORROW) - other) & BORROW) == BORROW;
    }

    static String describe(long budget) {
        return Stream.of(Event.values())
                .filter(event -> left(budget, event) > 0)
                .map(event -> (left(budget, event) == ANY ? "any" : left(budget, event)) + " " + event)
                .collect(Collectors.joining(", "));
    }
}
