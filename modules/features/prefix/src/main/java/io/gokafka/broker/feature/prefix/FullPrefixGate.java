package io.gokafka.broker.feature.prefix;

import io.gokafka.api.record.RawRecord;
import io.gokafka.api.record.RawRecords;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.PrefixLimit;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.metadata.MetadataAccess;
import io.gokafka.broker.partition.read.Decompression;
import io.gokafka.broker.partition.write.AppendCheck;
import io.gokafka.broker.partition.write.AppendGate;
import java.util.Locale;
import java.util.Optional;

/** Rejects new records under a full prefix. Tombstones are allowed in a compacted topic, which has no other way to delete. Thread-safe. */
record FullPrefixGate(MetadataAccess metadata, LocalSizes sizes) implements AppendGate {
    @Override
    public Optional<AppendCheck> checkOf(String topic) {
        Prefixes prefixes = Prefixes.of(metadata.image());
        return prefixes.isAnyFull()
                ? prefixes.covering(topic).stream()
                        .filter(Prefix::isFull)
                        .findFirst()
                        .map(this::rejecting)
                : Optional.empty();
    }

    private AppendCheck rejecting(Prefix full) {
        return (partition, config, batch, _) -> {
            if (!config.cleanup().compacts() || !Decompression.withRecords(batch, FullPrefixGate::areTombstones)) {
                throw new RequestException(
                        ErrorCode.STATE_LIMIT_REACHED, why("topic '" + partition.topic() + "'", full));
            }
        };
    }

    /** Explains why something accepts no records, with the remedies. */
    String why(String subject, Prefix full) {
        return full.rejection(
                String.format(
                        Locale.ROOT,
                        "%s is not accepting new records: the prefix holds %,d bytes",
                        subject,
                        sizes.bytes(full)),
                PrefixLimit.MAX_BYTES,
                "Delete records or topics, or reduce their retention");
    }

    private static boolean areTombstones(RawRecords records) {
        for (RawRecord record : records) {
            if (!record.isTombstone()) {
                return false;
            }
        }
        return true;
    }
}
