package io.gokafka.broker.feature.backups.store;

import io.gokafka.broker.metadata.ClusterImage.PartitionKey;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An object with the batches of a range of offsets.
 *
 * @param term of the metadata, in which the object's backup was made
 * @param id random
 * @param checksum the CRC-32C of the whole object
 * @param fingerprint of the batch before {@code end}; see {@link io.gokafka.broker.partition.LogPin#continues}
 */
public record LogObject(
        PartitionKey partition, long from, long end, long term, long id, int size, int checksum, long fingerprint) {
    static final String PREFIX = "logs/";
    private static final Pattern KEY =
            Pattern.compile(PREFIX + "[0-9a-f-]{36}/\\d+-\\d{20}-(\\d{1,18})-([0-9a-f]{16})");

    /** What a key tells of its object. */
    public record Name(long term, long id) {
        /** Empty for a key that no backup has made. */
        static Optional<Name> of(String key) {
            Matcher parts = KEY.matcher(key);
            return parts.matches()
                    ? Optional.of(
                            new Name(Long.parseLong(parts.group(1)), HexFormat.fromHexDigitsToLong(parts.group(2))))
                    : Optional.empty();
        }
    }

    /** The object's key in the store. */
    public String key() {
        return String.format(
                Locale.ROOT,
                "%s%s/%d-%020d-%d-%016x",
                PREFIX,
                partition.topic(),
                partition.partition(),
                from,
                term,
                id);
    }

    /** The sum of the sizes. */
    public static long bytesOf(List<LogObject> objects) {
        return objects.stream().mapToLong(LogObject::size).sum();
    }
}
