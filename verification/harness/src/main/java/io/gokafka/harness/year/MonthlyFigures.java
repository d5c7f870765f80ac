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
public final class MonthlyFigures {
    /** The first month fills the retentions, and the second month is the base. */
    public static final int MIN_MONTHS = 3;

    private final List<Map<Figure, Long>> months = new ArrayList<>();

    /** The heading of the table. */
    public static String heading() {
        return line("month", Figure::heading);
    }

    /** Adds the next month, which has all figures, and returns its line of the table. */
    public String add(Map<Figure, Long> figures) {
        months.add(Map.copyOf(figures));
        return line(months.size(), figure -> value(months.size(), figure));
    }

    /** A sentence for each figure that has risen above its level of month 2. */
    public List<String> violations() {
        if (months.size() < MIN_MONTHS) {
            return List.of("only " + months.size() + " months were measured, and a judgement needs " + MIN_MONTHS);
        }
        List<String> found = new ArrayList<>();
        for (Figure figure : Figure.values()) {
            long base = value(2, figure);
            IntStream.rangeClosed(MIN_MONTHS, months.size())
                    .filter(month -> value(month, figure) > figure.limit(base))
                    .findFirst()
                    .ifPresent(
                            month -> found.add("'%s' has grown from %d in month 2 to %d in month %d; up to %d is level"
                                    .formatted(
                                            figure.heading(), base, value(month, figure), month, figure.limit(base))));
        }
        return found;
    }

    private long value(int month, Figure figure) {
        return Objects.requireNonNull(months.get(month - 1).get(figure), figure.heading());
    }

    private static String line(Object first, Function<Figure, Object> cell) {
        return Stream.of(Figure.values())
                .map(figure -> ("%" + (figure.heading().length() + 2) + "s").formatted(cell.apply(figure)))
                .collect(Collectors.joining("", "%5s".formatted(first), ""));
    }
}
