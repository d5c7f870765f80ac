package io.gokafka.harness.year;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The figures of all months so far. For one thread. */
public final class MonthlyStats {
    /** The first month fills the retentions, and the second month is the base. */
    public static final int MIN_MONTHS = 3;

    private final List<Map<Metric, Long>> months = new ArrayList<>();

    /** The heading of the table. */
    public static String heading() {
        return line("month", Metric::heading);
    }

    /** Adds the next month, which has all figures, and returns its line of the table. */
    public String add(Map<Metric, Long> stats) {
        months.add(Map.copyOf(stats));
        return line(months.size(), metric -> value(months.size(), metric));
    }

    /** A sentence for each figure that has risen above its level of month 2. */
    public List<String> violations() {
        if (months.size() < MIN_MONTHS) {
            return List.of("only " + months.size() + " months were measured, and a judgement needs " + MIN_MONTHS);
        }
        List<String> found = new ArrayList<>();
        for (Metric metric : Metric.values()) {
            long base = value(2, metric);
            IntStream.rangeClosed(MIN_MONTHS, months.size())
                    .filter(month -> value(month, metric) > metric.limit(base))
                    .findFirst()
                    .ifPresent(
                            month -> found.add("'%s' has grown from %d in month 2 to %d in month %d; up to %d is level"
                                    .formatted(
                                            metric.heading(), base, value(month, metric), month, metric.limit(base))));
        }
        return List.copyOf(found);
    }

    private long value(int month, Metric metric) {
        return Objects.requireNonNull(months.get(month - 1).get(metric), metric.heading());
    }

    private static String line(Object first, Function<Metric, Object> cell) {
        return Stream.of(Metric.values())
                .map(metric -> ("%" + (metric.heading().length() + 2) + "s").formatted(cell.apply(metric)))
                .collect(Collectors.joining("", "%5s".formatted(first), ""));
    }
}
