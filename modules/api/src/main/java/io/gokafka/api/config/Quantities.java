package io.gokafka.api.config;

import java.math.BigInteger;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses and formats human-readable booleans, numbers, sizes and durations. All settings use it, wherever they are set. */
public final class Quantities {
    private static final Pattern FORM = Pattern.compile("([-+]?[0-9]{1,19})\\s*([A-Za-z]*)");
    private static final Duration LONG = Duration.ofSeconds(10);
    private static final long LARGE = 1 << 20;

    private Quantities() {}

    /**
     * Parses {@code true} or {@code false}, ignoring case as Kafka does.
     *
     * @throws IllegalArgumentException for any other text
     */
    public static boolean flag(String text) {
        return switch (text.strip().toLowerCase(Locale.ROOT)) {
            case "true" -> true;
            case "false" -> false;
            default -> throw new IllegalArgumentException("'" + text + "' must be true or false");
        };
    }

    /** Parses a plain integer. */
    public static long number(String text) {
        Matcher form = matched(text, "an integer");
        if (!form.group(2).isEmpty()) {
            throw new IllegalArgumentException("'" + text + "' is not an integer");
        }
        return Long.parseLong(form.group(1));
    }

    /**
     * Parses a size such as {@code 512}, {@code 64KiB}, {@code 16MiB}, {@code 1GiB} or {@code 2TiB}. The suffixes {@code K M G T} mean the
     * same.
     */
    public static long bytes(String text) {
        Matcher form = matched(text, "a size, such as 512, 64KiB, 16MiB or 1GiB");
        int shift = switch (form.group(2).toLowerCase(Locale.ROOT)) {
            case "", "b" -> 0;
            case "k", "kib", "kb" -> 10;
            case "m", "mib", "mb" -> 20;
            case "g", "gib", "gb" -> 30;
            case "t", "tib", "tb" -> 40;
            default -> throw unitUnknown(text, "B, KiB, MiB, GiB, TiB");
        };
        return Math.multiplyExact(Long.parseLong(form.group(1)), 1L << shift);
    }

    /** Parses a duration such as {@code 250ms}, {@code 10s}, {@code 5m}, {@code 2h} or {@code 7d}. A bare number is in milliseconds. */
    public static Duration duration(String text) {
        Matcher form = matched(text, "a duration, such as 250ms, 10s, 5m, 2h or 7d");
        long amount = Long.parseLong(form.group(1));
        return switch (form.group(2).toLowerCase(Locale.ROOT)) {
            case "", "ms" -> Duration.ofMillis(amount);
            case "s" -> Duration.ofSeconds(amount);
            case "m", "min" -> Duration.ofMinutes(amount);
            case "h" -> Duration.ofHours(amount);
            case "d" -> Duration.ofDays(amount);
            default -> throw unitUnknown(text, "ms, s, m, h, d");
        };
    }

    /**
     * Like {@link #duration(String)}, but rejects an obvious mistake: a nonzero bare number below one second, where more than ten seconds
     * is usual. For example, {@code 7} meant as a week would be 7 milliseconds.
     *
     * @param usual the default, or a typical value if there is none
     * @throws IllegalArgumentException if the text is not a duration or is such a mistake; the message shows how to write either meaning
     */
    public static Duration duration(String text, Duration usual) {
        Duration span = duration(text);
        if (isPlain(text) && usual.compareTo(LONG) > 0 && span.isPositive() && span.toSeconds() == 0) {
            throw missingUnit(text, "ms", durationText(usual), "s");
        }
        return span;
    }

    /**
     * Like {@link #bytes(String)}, but rejects an obvious mistake: a nonzero bare number below 1 KiB, where 1 MiB or more is usual. For
     * example, {@code 16} meant as 16 MiB would be 16 bytes.
     *
     * @param usual the default, or a typical value if there is none
     * @throws IllegalArgumentException if the text is not a size or is such a mistake; the message shows how to write either meaning
     */
    public static long bytes(String text, long usual) {
        long bytes = bytes(text);
        if (isPlain(text) && usual >= LARGE && bytes > 0 && bytes < 1 << 10) {
            throw missingUnit(text, "B", bytesText(usual), "MiB");
        }
        return bytes;
    }

    /** A hint if a duration such as {@code 6M} might mean months, since {@link #duration(String)} reads it as minutes. */
    public static Optional<String> ambiguity(String span) {
        Matcher form = FORM.matcher(span.strip());
        if (!form.matches() || !form.group(2).equals("M")) {
            return Optional.empty();
        }
        String amount = form.group(1);
        return Optional.of("'" + span.strip() + "' could mean minutes or months: use " + amount + "m for minutes or "
                + new BigInteger(amount).multiply(BigInteger.valueOf(31)) + "d for months");
    }

    private static boolean isPlain(String text) {
        return Character.isDigit(text.strip().charAt(text.strip().length() - 1));
    }

    private static IllegalArgumentException missingUnit(String text, String unit, String usual, String likely) {
        String usualUnit = usual.replaceAll("[0-9]", "");
        String others = usualUnit.isEmpty() || usualUnit.equals(likely) ? "" : " or " + text + usualUnit;
        return new IllegalArgumentException(
                "'" + text + "' has no unit, so it means " + text + unit + ", but a typical value is " + usual
                        + ": use " + text + unit + " if that is intended, or add a unit, such as "
                        + text + likely
                        + others);
    }

    /** The shortest exact form that {@link #bytes(String)} reads. */
    public static String bytesText(long bytes) {
        String[] units = {"TiB", "GiB", "MiB", "KiB"};
        for (int i = 0; i < units.length; i++) {
            long unit = 1L << (40 - 10 * i);
            if (bytes >= unit && bytes % unit == 0) {
                return bytes / unit + units[i];
            }
        }
        return Long.toString(bytes);
    }

    /** The shortest exact form that {@link #duration(String)} reads. */
    public static String durationText(Duration span) {
        long ms = span.toMillis();
        String[] units = {"d", "h", "m", "s"};
        long[] sizes = {86_400_000, 3_600_000, 60_000, 1_000};
        for (int i = 0; i < units.length; i++) {
            if (ms >= sizes[i] && ms % sizes[i] == 0) {
                return ms / sizes[i] + units[i];
            }
        }
        return ms + "ms";
    }

    private static Matcher matched(String text, String what) {
        Matcher form = FORM.matcher(text.strip());
        if (!form.matches()) {
            throw new IllegalArgumentException("'" + text + "' is not " + what);
        }
        if (new BigInteger(form.group(1)).bitLength() >= Long.SIZE) {
            throw new IllegalArgumentException("'" + text + "' is too large");
        }
        return form;
    }

    private static IllegalArgumentException unitUnknown(String text, String units) {
        return new IllegalArgumentException("'" + text + "' has an unknown unit: use one of " + units);
    }
}
