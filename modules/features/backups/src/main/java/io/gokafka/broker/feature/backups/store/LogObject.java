package io.gokafka.broker.feature.backups.store;

import io.gokafka.api.request.TieredObject;
import io.gokafka.broker.metadata.ClusterImage.PartitionKey;
import io.gokafka.broker.tier.TierLog;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An object that holds the batches of an offset range, or a list of such objects. Lists can be nested.
 *
 * @param term the metadata term in which the object was uploaded
 * @param id random
 * @param checksum the CRC-32C of the whole object
 * @param fingerprint identifies the batch before {@code end}; see {@link io.gokafka.broker.partition.LogPin#continues}. In the tiered part
 *     of a log, it identifies the tiered object
 * @param tiered present for a tiered storage object, which the backup only references
 * @param listing present for a list that a backup wrote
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
        Optional<TieredObject> tiered,
        Optional<Listing> listing) {
    /** Summarizes what a list covers. See the {@link LogObject} methods of the same names. */
    public record Listing(int level, long count, long bytes, long newestTime, long digest) {}

    static final String PREFIX = "logs/";
    private static final Pattern KEY =
            Pattern.compile(PREFIX + "[0-9a-f-]{36}/\\d+-\\d{20}-(\\d{1,18})-([0-9a-f]{16})");

    /** An object that a backup has uploaded. */
    public LogObject(
            PartitionKey partition, long from, long end, long term, long id, int size, int checksum, long fingerprint) {
        this(partition, from, end, term, id, size, checksum, fingerprint, Optional.empty(), Optional.empty());
    }

    /** An object or an index in tiered storage. */
    public static LogObject of(PartitionKey partition, TieredObject object) {
        return new LogObject(
                partition,
                object.from(),
                object.end(),
                object.term(),
                object.id(),
                object.size(),
                object.checksum(),
                object.id(),
                Optional.of(object),
                Optional.empty());
    }

    /** The parts of an object's key. */
    public record Name(long term, long id) {
        /** Empty if the key is not that of a backup object. */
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

    /** A random ID. */
    public static long newId() {
        UUID random = UUID.randomUUID();
        return random.getMostSignificantBits() ^ random.getLeastSignificantBits();
    }

    /** Whether the object lists other objects. */
    public boolean isList() {
        return level() > 0;
    }

    /** 0 for a data object. A list is one level above its first entry. */
    int level() {
        return listing.map(Listing::level).orElseGet(() -> index().isPresent() ? 1 : 0);
    }

    private Optional<TieredObject> index() {
        return tiered.filter(TieredObject::isIndex);
    }

    /** The number of data objects in the range. */
    public long count() {
        return listing.map(Listing::count)
                .orElseGet(() -> (long) index().map(TieredObject::objects).orElse(1));
    }

    /** The total size of the data objects in the range. */
    public long bytes() {
        return listing.map(Listing::bytes)
                .orElseGet(() -> index().map(TieredObject::bytes).orElse((long) size));
    }

    /** The highest timestamp in the range, in epoch milliseconds, or {@link Long#MAX_VALUE} if unknown. */
    public long newestTime() {
        return listing.map(Listing::newestTime)
                .orElseGet(() -> tiered.map(TieredObject::maxTimestamp).orElse(Long.MAX_VALUE));
    }

    /** The sum of the fingerprints in the range, which shows without a download whether a list has certain entries. */
    public long digest() {
        return listing.map(Listing::digest).orElse(fingerprint);
    }

    /** The sum of {@link #bytes}. */
    public static long bytesOf(List<LogObject> objects) {
        return objects.stream().mapToLong(LogObject::bytes).sum();
    }

    /** The sum of {@link #count}. */
    public static long countOf(List<LogObject> objects) {
        return objects.stream().mapToLong(LogObject::count).sum();
    }
}
