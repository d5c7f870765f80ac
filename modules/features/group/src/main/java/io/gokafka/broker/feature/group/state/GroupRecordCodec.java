package io.gokafka.broker.feature.group.state;

import io.gokafka.api.TopicPartition;
import io.gokafka.broker.codec.ByteReader;
import io.gokafka.broker.codec.ByteWriter;
import io.gokafka.broker.state.StateRecord;
import java.util.Optional;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Encodes a {@link GroupRecord}. Numbers are zigzag varints. Strings are UTF-8, prefixed with their length in bytes, and
 * lists are prefixed with their count.
 *
 * <pre>
 * key     type, group, then by type
 *   1     offset   topic, partition
 *   2     header   -
 *   3     member   member ID
 *   4     target   member ID
 *   5     classic  -
 *   6     pending  topic, partition, producer ID
 *   7     end      producer ID
 *   8     share    -
 *   9     sharer   member ID
 *   10    fence    -
 * value   version (1 unless noted), then by type; null removes what the key names
 *   1     offset   see {@link OffsetCodec}
 *   2     header   see {@link HeaderCodec}
 *   3     member   see {@link MemberCodec}
 *   4     target   partitions
 *   5     classic  see {@link ClassicCodec}
 *   6     pending  producer epoch, transaction, and the length-prefixed value of an offset (type 1)
 *   7     end      producer epoch, transaction, 1 if it commits, else 0
 *   8     share    epoch
 *   9     sharer   see {@link ShareMember}
 *   10    fence    -
 * partitions       [topic, [delta from the previous partition, or from 0]]
 * </pre>
 *
 * <p>An end record depends on earlier records, so the log cannot be compacted by key. An unknown type or version is rejected, because a
 * replica that skipped it would diverge.
 */
public final class GroupRecordCodec {
    private static final int OFFSET = 1;
    private static final int HEADER = 2;
    private static final int MEMBER = 3;
    private static final int TARGET = 4;
    private static final int CLASSIC = 5;
    private static final int PENDING = 6;
    private static final int END = 7;
    private static final int SHARE_EPOCH = 8;
    private static final int SHARE_MEMBER = 9;
    private static final int FENCE = 10;

    private GroupRecordCodec() {}

    public static StateRecord encode(GroupRecord change) {
        return switch (change) {
            case GroupRecord.Offset(String group, TopicPartition p, var offset) ->
                new StateRecord(
                        key(OFFSET, group).text(p.topic()).number(p.partition()).toBytes(),
                        value(offset.map(OffsetCodec::write)));
            case GroupRecord.Header(String group, var header) ->
                new StateRecord(key(HEADER, group).toBytes(), value(header.map(HeaderCodec::write)));
            case GroupRecord.Membership(String group, String id, var member) ->
                new StateRecord(
                        key(MEMBER, group).text(id).toBytes(),
                        value(member.map(m -> MemberCodec.write(version(MemberCodec.VERSION), m))));
            case GroupRecord.Target(String group, String id, var partitions) ->
                new StateRecord(
                        key(TARGET, group).text(id).toBytes(),
                        value(partitions.map(p -> version(1).partitions(p))));
            case GroupRecord.Classic(String group, var generation) ->
                new StateRecord(
                        key(CLASSIC, group).toBytes(), value(generation.map(g -> ClassicCodec.write(version(1), g))));
            case GroupRecord.Pending(String group, TopicPartition p, PendingOffset offset) ->
                new StateRecord(
                        key(PENDING, group)
                                .text(p.topic())
                                .number(p.partition())
                                .number(offset.producerId())
                                .toBytes(),
                        pending(offset).toBytes());
            case GroupRecord.End end ->
                new StateRecord(key(END, end.group()).number(end.producerId()).toBytes(), end(end).toBytes());
            case GroupRecord.ShareEpoch(String group, var epoch) ->
                new StateRecord(
                        key(SHARE_EPOCH, group).toBytes(),
                        value(epoch.map(e -> version(1).number(e))));
            case GroupRecord.ShareMembership(String group, String id, var member) ->
                new StateRecord(
                        key(SHARE_MEMBER, group).text(id).toBytes(), value(member.map(m -> m.write(version(1)))));
            case GroupRecord.Fence(String group, boolean isUp) ->
                new StateRecord(key(FENCE, group).toBytes(), isUp ? version(1).toBytes() : null);
        };
    }

    /** Throws a {@link RuntimeException} if the bytes are not a valid record. */
    public static GroupRecord decode(byte[] keyBytes, byte @Nullable [] value) {
        ByteReader key = new ByteReader(keyBytes);
        int type = key.integer();
        String group = key.text();
        GroupRecord change = switch (type) {
            case OFFSET ->
                new GroupRecord.Offset(
                        group,
                        new TopicPartition(key.text(), key.integer()),
                        read(value, OffsetCodec.VERSION, OffsetCodec::read));
            case HEADER -> new GroupRecord.Header(group, read(value, HeaderCodec.VERSION, HeaderCodec::read));
            case MEMBER ->
                new GroupRecord.Membership(group, key.text(), read(value, MemberCodec.VERSION, MemberCodec::read));
            case TARGET ->
                new GroupRecord.Target(group, key.text(), read(value, 1, (from, version) -> from.partitions()));
            case CLASSIC -> new GroupRecord.Classic(group, read(value, 1, (from, version) -> ClassicCodec.read(from)));
            case PENDING -> pending(group, key, value);
            case END -> end(group, key, value);
            case SHARE_EPOCH -> new GroupRecord.ShareEpoch(group, read(value, 1, (from, version) -> from.integer()));
            case SHARE_MEMBER ->
                new GroupRecord.ShareMembership(
                        group, key.text(), read(value, 1, (from, version) -> ShareMember.read(from)));
            case FENCE ->
                new GroupRecord.Fence(
                        group, read(value, 1, (from, version) -> true).isPresent());
            default -> throw new IllegalArgumentException("unknown group record type: " + type);
        };
        key.end();
        return change;
    }

    private static ByteWriter key(int type, String group) {
        return new ByteWriter().number(type).text(group);
    }

    private static ByteWriter version(int version) {
        return new ByteWriter().number(version);
    }

    private static byte @Nullable [] value(Optional<ByteWriter> writer) {
        return writer.isEmpty() ? null : writer.get().toBytes();
    }

    private static <T> Optional<T> read(
            byte @Nullable [] value, int newest, BiFunction<ByteReader, Integer, T> reading) {
        if (value == null) {
            return Optional.empty();
        }
        ByteReader from = new ByteReader(value);
        int version = from.integer();
        if (version < 1 || version > newest) {
            throw new IllegalArgumentException("unknown group record version: " + version);
        }
        T read = reading.apply(from, version);
        from.end();
        return Optional.of(read);
    }

    private static ByteWriter pending(PendingOffset pending) {
        return version(1)
                .number(pending.producerEpoch())
                .number(pending.transaction())
                .bytes(OffsetCodec.write(pending.offset()).toBytes());
    }

    private static GroupRecord pending(String group, ByteReader key, byte @Nullable [] value) {
        TopicPartition partition = new TopicPartition(key.text(), key.integer());
        long producerId = key.number();
        return read(value, 1, (from, version) -> {
                    short epoch = from.small();
                    long transaction = from.number();
                    StoredOffset offset = read(from.bytes(), OffsetCodec.VERSION, OffsetCodec::read)
                            .orElseThrow();
                    return new GroupRecord.Pending(
                            group, partition, new PendingOffset(producerId, epoch, transaction, offset));
                })
                .orElseThrow();
    }

    private static ByteWriter end(GroupRecord.End end) {
        return version(1).number(end.producerEpoch()).number(end.transaction()).number(end.commits() ? 1 : 0);
    }

    private static GroupRecord end(String group, ByteReader key, byte @Nullable [] value) {
        long producerId = key.number();
        return read(
                        value,
                        1,
                        (from, version) -> new GroupRecord.End(
                                group, producerId, from.small(), from.number(), from.integer() == 1))
                .orElseThrow();
    }
}
