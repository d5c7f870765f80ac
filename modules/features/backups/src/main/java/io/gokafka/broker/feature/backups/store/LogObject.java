package io.gokafka.broker.feature.backups.store;

import io.gokafka.api.request.TieredObject;
import io.gokafka.broker.metadata.ClusterImage.PartitionKey;
import io.gokafka.broker.tier.TierLog;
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
 * @param tiered present for an object of tiered storage, which the backup only lists
 */
public record LogObject(
        PartitionKey partition,
        long from,
        long end,
        long term,
        long id,
        int size,
        int checksum,
        long fingerprint,
        Optional<TieredObject> tiered) {
    static final String PREFIX = "logs/";
    private static final Pattern KEY =
            Pattern.compile(PREFIX + "[0-9a-f-]{36}/\\d+-\\d{20}-(\\d{1,18})-([0-9a-f]{16})");

    /** An object that a backup has uploaded. */
    public LogObject(
            PartitionKey partition, long from, long end, long term, long id, int size, int checksum, long fingerprint) {
        this(partition, from, end, term, id, size, checksum, fingerprint, Optional.empty());
    }

    /** An object with batches in tiered storage. */
    public static LogObject of(PartitionKey partition, TieredObject object) {
        return new LogObject(
                partition,
                object.from(),
                object.end(),
                object.term(),
                object.id(),
                object.size(),
                object.checksum(),
                0,
                Optional.of(object));
    }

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
        if (tiered.isPresent()) {
            return new TierLog(partition.topic(), partition.partition()).keyOf(tiered.get());
        }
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
