package io.gokafka.broker.feature.management.metrics;

import io.gokafka.broker.http.Exposition;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.concurrent.atomic.DoubleAdder;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;

/** Counts durations in fixed buckets, from a quarter of a millisecond to ten seconds. Thread-safe and lock-free. */
final class Histogram {
    private static final double[] SECONDS = {
        0.00025, 0.0005, 0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 10
    };

    private final LongAdder[] counts =
            Stream.generate(LongAdder::new).limit(SECONDS.length + 1L).toArray(LongAdder[]::new);
    private final DoubleAdder sum = new DoubleAdder();

    void add(long nanos) {
        double seconds = nanos * 1e-9;
        int bucket = 0;
        while (bucket < SECONDS.length && seconds > SECONDS[bucket]) {
            bucket++;
        }
        counts[bucket].increment();
        sum.add(seconds);
    }

    boolean isEmpty() {
        return sum.sum() == 0;
    }

    /** Writes the samples into the current metric family. */
    void writeTo(Exposition out, String... labels) {
        String[] withBound = Arrays.copyOf(labels, labels.length + 2);
        withBound[labels.length] = "le";
        long count = 0;
        for (int bucket = 0; bucket < counts.length; bucket++) {
            count += counts[bucket].sum();
            withBound[labels.length + 1] = bucket == SECONDS.length
                    ? "+Inf"
                    : BigDecimal.valueOf(SECONDS[bucket]).toPlainString().replaceFirst("(?<!\\.)0$", "");
            out.part("_bucket", count, withBound);
        }
        out.part("_count", count, labels);
        out.part("_sum", sum.sum(), labels);
    }
}
