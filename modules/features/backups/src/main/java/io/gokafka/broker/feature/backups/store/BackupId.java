package io.gokafka.broker.feature.backups.store;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Identifies a backup, for example {@code 42-20261230T045000Z}. The number orders backups even if the clock has jumped.
 *
 * @param time in whole seconds
 */
public record BackupId(long number, Instant time) implements Comparable<BackupId> {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);
    private static final Pattern TEXT = Pattern.compile("([1-9]\\d{0,17})-(\\d{8}T\\d{6}Z)");
    private static final Comparator<BackupId> ORDER =
            Comparator.comparingLong(BackupId::number).thenComparing(BackupId::time);

    /** The ID that follows the given ones, which must be in ascending order. */
    public static BackupId after(List<BackupId> earlier, long millis) {
        return new BackupId(
                earlier.isEmpty() ? 1 : earlier.getLast().number() + 1, Instant.ofEpochSecond(millis / 1000));
    }

    /** Empty if the text is not a backup ID. */
    static Optional<BackupId> parse(String text) {
        Matcher parts = TEXT.matcher(text);
        try {
            return parts.matches()
                    ? Optional.of(
                            new BackupId(Long.parseLong(parts.group(1)), TIME.parse(parts.group(2), Instant::from)))
                    : Optional.empty();
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }

    @Override
    public int compareTo(BackupId other) {
        return ORDER.compare(this, other);
    }

    @Override
    public String toString() {
        return number + "-" + TIME.format(time);
    }
}
