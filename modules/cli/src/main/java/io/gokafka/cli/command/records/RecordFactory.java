package io.gokafka.cli.command.records;

import io.gokafka.api.record.Header;
import io.gokafka.api.record.ScheduledRecords;
import io.gokafka.api.schema.FramedBytes;
import io.gokafka.cli.command.shared.TargetOptions;
import io.gokafka.cli.schema.PartEncoder;
import io.gokafka.cli.text.JsonRecord;
import io.gokafka.client.ProducerRecord;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Builds records that share a destination and headers.
 *
 * @param target the destination
 * @param headers called once per record
 * @param keys encodes keys that have a schema; throws {@link PartEncoder.Mismatch}
 * @param values the same for values
 */
record RecordFactory(
        TargetOptions.Target target, Supplier<List<Header>> headers, PartEncoder keys, PartEncoder values) {
    ProducerRecord make(byte @Nullable [] key, byte @Nullable [] value) {
        ProducerRecord record = ProducerRecord.of(
                target.topic(), keys.encode(key, Optional.empty()), values.encode(value, Optional.empty()));
        List<Header> common = headers.get();
        if (!common.isEmpty()) {
            record = record.withHeaders(common);
        }
        return target.partition().isPresent()
                ? record.withPartition(target.partition().getAsInt())
                : record;
    }

    /**
     * Builds the record for a JSON line. The common headers follow the line's own.
     *
     * @param keepsPartition whether to use the line's partition, if it has one
     * @throws IllegalArgumentException for a tombstone that would get a due time
     */
    ProducerRecord make(JsonRecord line, boolean keepsPartition) {
        List<Header> common = headers.get();
        if (line.value() == null
                && common.stream().anyMatch(header -> header.key().equals(ScheduledRecords.DELIVER_AT))) {
            throw new IllegalArgumentException(ScheduleOptions.NO_TOMBSTONE);
        }
        return new ProducerRecord(
                target.topic(),
                keepsPartition ? line.partition() : target.partition(),
                keys.encode(line.key(), line.keySchema()),
                values.encode(line.value(), line.valueSchema()),
                Stream.concat(line.headers().stream().filter(header -> !isReplaced(header, line)), common.stream())
                        .toList(),
                line.timestamp());
    }

    /** An encoded key or value starts with its schema ID. A header that also names a schema would make readers treat that ID as data. */
    private boolean isReplaced(Header header, JsonRecord line) {
        return switch (header.key()) {
            case FramedBytes.KEY_HEADER -> keys.hasSchema() || line.keySchema().isPresent();
            case FramedBytes.VALUE_HEADER ->
                values.hasSchema() || line.valueSchema().isPresent();
            default -> false;
        };
    }
}
