package io.gokafka.transport.kafka.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gokafka.api.request.ExportState;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.apache.kafka.common.protocol.Message;
import org.apache.kafka.common.protocol.types.RawTaggedField;

/**
 * The tagged fields (KIP-482) that a link uses to ask another gokafka cluster for more than the Kafka protocol offers, so that it needs no
 * second port on its source. Kafka ignores them. The tag numbers are far above Kafka's own, and never
 * change.
 */
public final class OwnTags {
    /** In Fetch and ListOffsets, with no value: the reader also wants records that a topic's delay is holding back. */
    private static final int DELAYED = 0x676b;

    /**
     * In DescribeCluster: the request holds the kind and part of an {@link ExportState}, separated by a line feed, and the response holds
     * the data.
     */
    private static final int STATE = 0x676c;

    /**
     * In DescribeLogDirs: no value in the request. In the response, each tiered partition has the size of its entire history in bytes, as
     * an int64.
     */
    private static final int TIERED_SIZE = 0x676d;

    private OwnTags() {}

    /** Requests the sizes of tiered partitions. The request must use a flexible version. */
    public static void wantTieredSizes(Message request) {
        request.unknownTaggedFields().add(new RawTaggedField(TIERED_SIZE, new byte[0]));
    }

    /** Whether a request asks for the sizes of tiered partitions. */
    public static boolean wantsTieredSizes(Message request) {
        return find(request, TIERED_SIZE).isPresent();
    }

    /** Adds the size of a partition's entire history, in bytes, to its part of a response. */
    public static void putTieredSize(Message partition, long bytes) {
        partition
                .unknownTaggedFields()
                .add(new RawTaggedField(
                        TIERED_SIZE,
                        ByteBuffer.allocate(Long.BYTES).putLong(bytes).array()));
    }

    /** The size of a partition's entire history in bytes; empty if the broker ignored the tag. */
    public static Optional<Long> tieredSize(Message partition) {
        return find(partition, TIERED_SIZE)
                .filter(value -> value.length == Long.BYTES)
                .map(value -> ByteBuffer.wrap(value).getLong());
    }

    /** Requests delayed records. The request must use a flexible version. */
    public static void wantDelayed(Message request) {
        request.unknownTaggedFields().add(new RawTaggedField(DELAYED, new byte[0]));
    }

    /** Whether a request asks for delayed records. */
    public static boolean wantsDelayed(Message request) {
        return find(request, DELAYED).isPresent();
    }

    /** Tags a request to ask for state. */
    public static void wantState(Message request, ExportState wanted) {
        putState(request, (wanted.kind() + "\n" + wanted.part()).getBytes(UTF_8));
    }

    /** The state that a request asks for. */
    public static Optional<ExportState> wantedState(Message request) {
        return state(request)
                .map(bytes -> new String(bytes, UTF_8).split("\n", 2))
                .map(words -> new ExportState(words[0], words.length > 1 ? words[1] : ""));
    }

    /** Adds state to a response. */
    public static void putState(Message answer, byte[] data) {
        answer.unknownTaggedFields().add(new RawTaggedField(STATE, data));
    }

    /** The state in a response; empty if the broker ignored the tag. */
    public static Optional<byte[]> state(Message answer) {
        return find(answer, STATE);
    }

    private static Optional<byte[]> find(Message message, int tag) {
        for (RawTaggedField field : message.unknownTaggedFields()) {
            if (field.tag() == tag) {
                return Optional.of(field.data());
            }
        }
        return Optional.empty();
    }
}
