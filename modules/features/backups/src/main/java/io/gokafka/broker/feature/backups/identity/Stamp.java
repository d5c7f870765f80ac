package io.gokafka.broker.feature.backups.identity;

import io.gokafka.broker.feature.backups.metadata.BackupRecord.StoreSet;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;

/** The content of the {@code identity} object. See {@link StoreSet} for the components. */
record Stamp(UUID store, String cluster, long number, UUID token, long checkMillis) {
    private static final String ID = "(\\p{XDigit}{8}(?:-\\p{XDigit}{4}){3}-\\p{XDigit}{12})";
    private static final Pattern TEXT = Pattern.compile(
            "store=" + ID + "\ncluster=(.+)\nnumber=(\\d{1,18})\ntoken=" + ID + "\ncheck-ms=(\\d{1,9})\ncrc32c=\\d+\n");

    static Stamp of(StoreSet record) {
        return new Stamp(record.store(), record.cluster(), record.number(), record.token(), record.checkMillis());
    }

    /** A stamp that only assigns the store its ID. Leaders that race to do so pick the same ID. */
    static Stamp first(String cluster, String url, Optional<StoreSet> before) {
        String seed = cluster + " " + url + " "
                + before.map(each -> each.store().toString()).orElse("");
        return new Stamp(UUID.nameUUIDFromBytes(seed.getBytes(StandardCharsets.UTF_8)), cluster, 0, new UUID(0, 0), 0);
    }

    /** Empty if the text is corrupt. */
    static Optional<Stamp> parse(String text) {
        return Optional.of(TEXT.matcher(text))
                .filter(Matcher::matches)
                .map(parts -> new Stamp(
                        UUID.fromString(parts.group(1)),
                        parts.group(2),
                        Long.parseLong(parts.group(3)),
                        UUID.fromString(parts.group(4)),
                        Long.parseLong(parts.group(5))))
                .filter(stamp -> stamp.text().equals(text));
    }

    String text() {
        String lines = "store=" + store + "\ncluster=" + cluster + "\nnumber=" + number + "\ntoken=" + token
                + "\ncheck-ms=" + checkMillis + "\n";
        CRC32C checksum = new CRC32C();
        checksum.update(lines.getBytes(StandardCharsets.UTF_8));
        return lines + "crc32c=" + checksum.getValue() + "\n";
    }

    /** Whether this stamp is one that no leader can have written, given the latest stamp in the metadata. */
    boolean isAheadOf(Optional<StoreSet> known) {
        return known.map(latest ->
                        number > latest.number() || (number == latest.number() && !token.equals(latest.token())))
                .orElse(number > 0);
    }
}
