package io.gokafka.tck.storage;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * A step of a random run. It does not depend on the log's state, because positions are fractions of its length, so any subsequence of a run
 * is a valid run. Its text form is {@code KIND(NUMBER,...)@LOOK}.
 *
 * @param kind the operation
 * @param numbers for an append, one number per batch that determines its content, with 0 the simplest; otherwise see the kind
 * @param look the seed for the comparison afterward
 */
record Step(Kind kind, List<Long> numbers, long look) {
    /** The denominator of positions in the log. */
    static final long PARTS = 1000;

    /** The operations, with the meaning of their numbers. */
    enum Kind {
        /** One number per batch. */
        APPEND,
        /** The position to truncate from. */
        TRUNCATE,
        /** The position to drop up to. */
        DROP,
        /** The first index and the start offset. */
        RESET,
        /** Starts a new term for the next append. */
        TERM,
        /** The position among the sealed segments, the number of additional segments, and the number for the {@link SeededFilter}. */
        REWRITE,
        /** The position to record as compacted. */
        NOTE,
        /** Quarantines the log and starts a new one. */
        SET_ASIDE,
        /** Syncs the log. */
        SYNC,
        /** Closes the storage cleanly and reopens it. */
        REOPEN,
        /** Syncs the log, then continues with what a crash leaves. */
        CRASH
    }

    Step {
        numbers = List.copyOf(numbers);
    }

    static Step random(Random random) {
        return switch (random.nextInt(28)) {
            case 0 -> of(Kind.REOPEN, random);
            case 1 -> of(Kind.CRASH, random);
            case 2, 3 -> of(Kind.TRUNCATE, random, random.nextLong(PARTS + 1));
            case 4, 5 -> of(Kind.DROP, random, random.nextInt(5) == 0 ? PARTS : random.nextLong(PARTS + 1));
            case 6 -> of(Kind.RESET, random, random.nextInt(1, 1000), random.nextInt(5000));
            case 7 -> of(Kind.TERM, random);
            case 8 -> of(Kind.SYNC, random);
            case 9, 10 ->
                of(Kind.REWRITE, random, random.nextLong(PARTS), random.nextInt(4), random.nextInt(1_000_000));
            case 11 -> of(Kind.NOTE, random, random.nextLong(PARTS + 1));
            case 12 -> random.nextInt(4) == 0 ? of(Kind.SET_ASIDE, random) : of(Kind.SYNC, random);
            default ->
                of(
                        Kind.APPEND,
                        random,
                        random.longs(random.nextInt(1, 9), 0, 1_000_000).toArray());
        };
    }

    private static Step of(Kind kind, Random random, long... numbers) {
        return new Step(kind, LongStream.of(numbers).boxed().toList(), random.nextInt(1_000_000));
    }

    /** Simpler variants of this step, simplest first. */
    Stream<Step> simpler() {
        List<Step> simpler = new ArrayList<>();
        int least = kind == Kind.APPEND ? 1 : numbers.size();
        for (int i = 0; i < numbers.size() && numbers.size() > least; i++) {
            List<Long> fewer = new ArrayList<>(numbers);
            fewer.remove(i);
            simpler.add(new Step(kind, fewer, look));
        }
        for (int i = 0; i < numbers.size(); i++) {
            long lowest = kind == Kind.RESET && i == 0 ? 1 : 0;
            for (long smaller : new long[] {lowest, numbers.get(i) / 2}) {
                if (smaller >= lowest && smaller < numbers.get(i)) {
                    List<Long> other = new ArrayList<>(numbers);
                    other.set(i, smaller);
                    simpler.add(new Step(kind, other, look));
                }
            }
        }
        if (look != 0) {
            simpler.add(new Step(kind, numbers, 0));
        }
        return simpler.stream();
    }

    @Override
    public String toString() {
        return kind.name().toLowerCase(Locale.ROOT)
                + numbers.stream().map(String::valueOf).collect(Collectors.joining(",", "(", ")")) + "@" + look;
    }

    /** Formats a run as space-separated steps. */
    static String text(List<Step> steps) {
        return steps.stream().map(Step::toString).collect(Collectors.joining(" "));
    }

    /** Parses a run. */
    static List<Step> parse(String text) {
        return Arrays.stream(text.strip().split("\\s+")).map(Step::parseOne).toList();
    }

    private static Step parseOne(String text) {
        String[] parts = text.split("[(,)@]+");
        List<Long> numbers =
                Arrays.stream(parts, 1, parts.length).map(Long::valueOf).toList();
        return new Step(
                Kind.valueOf(parts[0].toUpperCase(Locale.ROOT)),
                numbers.subList(0, numbers.size() - 1),
                numbers.getLast());
    }
}
