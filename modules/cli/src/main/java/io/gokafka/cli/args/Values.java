package io.gokafka.cli.args;

import io.gokafka.api.HostPort;
import io.gokafka.api.config.Quantities;
import io.gokafka.api.record.ScheduledRecords;
import io.gokafka.cli.error.CliException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** Converts flag values. Errors name the flag, the value and what is allowed. */
public final class Values {
    /** The default timeout of most commands. A timeout without a unit that is under a second must be a mistake. */
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    /** Flags that take a count. Zero is invalid, and must not be mistaken for the default. */
    private static final Set<String> COUNTS =
            Set.of("--partitions", "--replication-factor", "--max-messages", "--max-jobs", "--max");

    /** The numeric acks values of Kafka's tools. */
    private static final Map<String, String> NUMBERED = Map.of("0", "none", "1", "leader", "-1", "all");

    private Values() {}

    /**
     * Converts a flag's value.
     *
     * @throws CliException if it is invalid
     */
    public static Object convert(Flag flag, String text, Class<?> type) {
        try {
            Object value = parsed(text, type);
            if (COUNTS.contains(flag.name()) && value instanceof Number number && number.longValue() < 1) {
                throw new IllegalArgumentException("must be at least 1, not " + text);
            }
            return value;
        } catch (IllegalArgumentException | ArithmeticException e) {
            throw CliException.usage(flag.name() + ": " + e.getMessage());
        }
    }

    /**
     * Parses a partition number.
     *
     * @throws CliException if it is invalid
     */
    public static int partition(String text) {
        try {
            int partition = Math.toIntExact(Quantities.number(text));
            if (partition >= 0) {
                return partition;
            }
        } catch (IllegalArgumentException | ArithmeticException e) {
            // Reported below.
        }
        throw CliException.usage("'" + text + "' is not a valid partition; expected a non-negative integer");
    }

    /**
     * Parses an offset.
     *
     * @throws CliException if it is invalid
     */
    public static long offset(String flag, String text) {
        if (text.matches("[0-9]{1,19}")) {
            try {
                return Long.parseLong(text);
            } catch (NumberFormatException e) {
                // Reported below.
            }
        }
        throw CliException.usage(flag + ": '" + text + "' is not a valid offset; expected a non-negative integer");
    }

    /**
     * Parses the due time of a scheduled record into epoch milliseconds.
     *
     * @throws CliException if it is invalid
     */
    public static long dueTime(String flag, String text) {
        try {
            return ScheduledRecords.parseNewTime(text);
        } catch (IllegalArgumentException e) {
            throw CliException.usage(flag + " is '" + text + "', and " + e.getMessage());
        }
    }

    private static Object parsed(String text, Class<?> type) {
        if (type.isEnum()) {
            return constant(text, type);
        }
        return switch (type.getSimpleName()) {
            case "int", "Integer" -> integer(text);
            case "long", "Long" -> Quantities.number(text);
            case "Path" -> path(nonEmpty(text, "path"));
            case "Duration" -> duration(text);
            case "HostPort" -> HostPort.parse(text);
            default -> text;
        };
    }

    private static int integer(String text) {
        long number = Quantities.number(text);
        if (number != (int) number) {
            throw new IllegalArgumentException("'" + text + "' is too large");
        }
        return (int) number;
    }

    private static Path path(String text) {
        try {
            return Path.of(text);
        } catch (InvalidPathException e) {
            throw new IllegalArgumentException(
                    "'" + text + "' is not a valid path on this system: " + e.getReason()
                            + "; try setting LC_ALL=C.UTF-8",
                    e);
        }
    }

    private static Duration duration(String text) {
        Duration duration = Quantities.duration(text, TIMEOUT);
        if (duration.isNegative() || duration.isZero()) {
            throw new IllegalArgumentException("'" + text + "' must be greater than 0");
        }
        return duration;
    }

    private static String nonEmpty(String text, String what) {
        if (text.isEmpty()) {
            throw new IllegalArgumentException("the " + what + " must not be empty");
        }
        return text;
    }

    private static Object constant(String text, Class<?> type) {
        List<Object> constants = Arrays.asList(type.getEnumConstants());
        String wanted = text.toLowerCase(Locale.ROOT);
        return constants.stream()
                .filter(c -> name(c).equals(wanted.replace('-', '_')) || name(c).equals(NUMBERED.get(wanted)))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("unknown value '" + text + "'; expected one of "
                        + String.join(", ", constants.stream().map(Values::name).toList())));
    }

    private static String name(Object constant) {
        return ((Enum<?>) constant).name().toLowerCase(Locale.ROOT);
    }
}
