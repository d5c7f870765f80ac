package io.gokafka.broker.feature.group;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.record.FilteredBatch;
import io.gokafka.api.record.Record;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.record.RecordBatchBuilder;
import io.gokafka.api.request.CommittedOffset;
import io.gokafka.broker.feature.group.classic.ClassicGeneration;
import io.gokafka.broker.feature.group.state.GroupRecord;
import io.gokafka.broker.feature.group.state.GroupRecordCodec;
import io.gokafka.broker.text.Hosts;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Presents the batches of {@code __consumer_offsets} in Apache Kafka's format, for lag monitors. Commits and classic group generations keep
 * their log offsets. Other records are omitted, as if compacted away. Pure.
 *
 * @see <a href="https://github.com/apache/kafka/tree/trunk/group-coordinator/src/main/resources/common/message">Kafka's record schemas</a>
 */
final class KafkaOffsetsFormat {
    private static final int OFFSET_COMMIT_KEY = 1;
    private static final int GROUP_METADATA_KEY = 2;

    /**
     * Kafka itself only writes tombstones with this key. One is added to a batch without commits, because kafka-python fails on empty
     * batches.
     */
    private static final int OBSOLETE_KEY = 4;

    /** The last version of both values without tagged fields, which all monitors read. */
    private static final int VALUE_VERSION = 3;

    private KafkaOffsetsFormat() {}

    static RecordBatch of(RecordBatch stored) {
        if (stored.isControl() || stored.recordCount() == 0) {
            return stored;
        }
        RecordBatchBuilder shown = new RecordBatchBuilder(stored.sizeInBytes());
        stored.records().forEach(record -> append(record, shown));
        RecordBatch batch = shown.build();
        batch.assign(stored.baseOffset(), stored.leaderEpoch());
        return FilteredBatch.of(
                batch,
                record -> record.offset() == batch.lastOffset()
                        || Objects.requireNonNull(record.key()).getShort() != OBSOLETE_KEY);
    }

    private static void append(Record record, RecordBatchBuilder to) {
        long time = record.timestamp();
        switch (GroupRecordCodec.decode(Objects.requireNonNull(record.key()), record.value())) {
            case GroupRecord.Offset(String group, TopicPartition partition, var offset) ->
                to.append(
                        time,
                        new Fields(OFFSET_COMMIT_KEY)
                                .text(group)
                                .text(partition.topic())
                                .int32(partition.partition())
                                .toBytes(),
                        offset.map(stored -> commit(stored.offset())).orElse(null),
                        List.of());
            case GroupRecord.Classic(String group, var generation) ->
                to.append(
                        time,
                        new Fields(GROUP_METADATA_KEY).text(group).toBytes(),
                        generation.map(each -> generation(each, time)).orElse(null),
                        List.of());
            case GroupRecord other ->
                to.append(time, new Fields(OBSOLETE_KEY).text(other.group()).toBytes(), null, List.of());
        }
    }

    private static byte[] commit(CommittedOffset offset) {
        return new Fields(VALUE_VERSION)
                .int64(offset.offset())
                .int32(offset.term())
                .text(offset.metadata())
                .int64(offset.commitTime())
                .toBytes();
    }

    private static byte[] generation(ClassicGeneration generation, long time) {
        Fields value = new Fields(VALUE_VERSION)
                .text(generation.protocolType())
                .int32(generation.number())
                .text(generation.protocol())
                .text(generation.leader())
                .int64(time)
                .int32(generation.members().size());
        generation
                .members()
                .forEach((id, member) -> value.text(id)
                        .text(member.instanceId())
                        .text(member.clientId())
                        .text("/" + Hosts.of(member.remote()))
                        .int32(member.rebalanceTimeout().toMillis())
                        .int32(member.sessionTimeout().toMillis())
                        .bytes(member.metadata(generation.protocol().orElse("")))
                        .bytes(member.assignment()));
        return value.toBytes();
    }

    /** Kafka's fixed-width, big-endian types. */
    private static final class Fields {
        private final ByteArrayOutputStream out = new ByteArrayOutputStream();

        Fields(int version) {
            number(version, Short.BYTES);
        }

        Fields int32(long value) {
            return number(Math.min(value, Integer.MAX_VALUE), Integer.BYTES);
        }

        Fields int64(long value) {
            return number(value, Long.BYTES);
        }

        Fields text(Optional<String> value) {
            return value.isPresent() ? text(value.get()) : number(-1, Short.BYTES);
        }

        Fields text(String value) {
            byte[] bytes = value.getBytes(StandardCharsets.UTF_8);
            int length = Math.min(bytes.length, Short.MAX_VALUE);
            number(length, Short.BYTES);
            out.write(bytes, 0, length);
            return this;
        }

        Fields bytes(byte[] value) {
            int32(value.length);
            out.writeBytes(value);
            return this;
        }

        private Fields number(long value, int bytes) {
            for (int i = bytes - 1; i >= 0; i--) {
                out.write((int) (value >> (Byte.SIZE * i)));
            }
            return this;
        }

        byte[] toBytes() {
            return out.toByteArray();
        }
    }
}
