package io.gokafka.api.record;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.ResolverStyle;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** The settings of a schedule topic, and the headers of its records. All methods are pure functions. */
public final class ScheduledRecords {
    /** The topic setting that makes a topic a schedule topic. Its value is the topic that receives the records. */
    public static final String TARGET = "schedule.target";

    /** The topic setting that pauses all deliveries while its value is {@code true}. */
    public static final String PAUSED = "schedule.paused";

    /** The topic setting in which the broker records who chose the target. */
    public static final String OWNER = "schedule.owner";

    /** The topic setting in which the brokers record the standby clusters that mirror the topic. */
    public static final String STANDBYS = "schedule.standbys";

    /** The header with a record's due time; see {@link #parseTime}. */
    public static final String DELIVER_AT = "deliver-at";

    /** The header with the key of the delivered record. Without this header, the record keeps its key. */
    public static final String DELIVER_KEY = "deliver-key";

    /** A date in 1973 if read as milliseconds, and in the year 5138 if read as seconds. */
    private static final long MIN_MILLIS = 100_000_000_000L;

    private static final int MAX_DIGITS = 18;
    private static final int MAX_LENGTH = 100;
    private static final String ALLOWED =
            ": use a timestamp with a time zone, such as 2027-03-01T09:00:00Z, or integer milliseconds since the epoch, as text";
    private static final Pattern WITHOUT_ZONE = Pattern.compile("\\d{4}-\\d\\d-\\d\\d([T ][\\d:.]+)?");
    private static final Pattern SECONDS = Pattern.compile("\\d{1,11}(\\.\\d+)?");
    private static final Pattern DIGITS_OF_DATE =
            Pattern.compile("20\\d\\d[01]\\d[0-3]\\d[0-2]\\d[0-5]\\d(\\d\\d|\\d{5})?");
    private static final DateTimeFormatter WITH_ZONE = new DateTimeFormatterBuilder()
            .parseCaseInsensitive()
            .append(DateTimeFormatter.ISO_LOCAL_DATE_TIME)
            .parseLenient()
            .appendOffset("+HH", "Z")
            .parseStrict()
            .optionalStart()
            .appendLiteral('[')
            .appendZoneRegionId()
            .appendLiteral(']')
            .toFormatter(Locale.ROOT)
            .withResolverStyle(ResolverStyle.STRICT);

    private ScheduledRecords() {}

    /** The target in a topic's settings; empty if the topic is not a schedule topic. */
    public static Optional<String> targetOf(Map<String, String> configs) {
        return Optional.ofNullable(configs.get(TARGET)).map(String::strip).filter(target -> !target.isEmpty());
    }

    /** The header that schedules a record for the given time. */
    public static Header deliverAt(Instant time) {
        return Header.of(DELIVER_AT, time.toString());
    }

    /**
     * Parses a due time: ISO 8601 with a UTC offset, or epoch milliseconds.
     *
     * @return epoch milliseconds, rounded up; 0 for a time before 1970
     * @throws IllegalArgumentException with the cause and the allowed formats, but without the text itself
     */
    public static long parseTime(String text) {
        String time = text.length() > MAX_LENGTH ? "" : text.strip();
        try {
            if (!isNumber(time)) {
                Instant due = WITH_ZONE.parse(time.replace(' ', 'T'), Instant::from);
                return Math.max(0, due.plusMillis(1).minusNanos(1).toEpochMilli());
            }
        } catch (DateTimeException | ArithmeticException e) {
            throw new IllegalArgumentException(cause(time) + ALLOWED, e);
        }
        long millis = Long.parseLong(time);
        if (millis < MIN_MILLIS) {
            throw new IllegalArgumentException(cause(time) + ALLOWED);
        }
        return millis;
    }

    /**
     * Like {@link #parseTime}, but rejects a date without separators, such as {@code 202703010900}, which as milliseconds would be a time
     * in 1976. Use this method for new input; stored records may have such times.
     *
     * @return epoch milliseconds
     * @throws IllegalArgumentException with the cause and the allowed formats, but without the text itself
     */
    public static long parseNewTime(String text) {
        if (DIGITS_OF_DATE.matcher(text.strip()).matches()) {
            throw new IllegalArgumentException("the time looks like a date with no separators or time zone" + ALLOWED);
        }
        return parseTime(text);
    }

    private static boolean isNumber(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) < '0' || text.charAt(i) > '9') {
                return false;
            }
        }
        return !text.isEmpty() && text.length() <= MAX_DIGITS;
    }

    private static String cause(String time) {
        if (SECONDS.matcher(time).matches()) {
            return "the time appears to be in seconds";
        }
        return WITHOUT_ZONE.matcher(time).matches() ? "the time has no time zone" : "the time cannot be parsed";
    }

    /** Whether a schedule topic's settings pause its deliveries. */
    public static boolean isPaused(Map<String, String> configs) {
        return Boolean.parseBoolean(configs.getOrDefault(PAUSED, "").strip());
    }
}
