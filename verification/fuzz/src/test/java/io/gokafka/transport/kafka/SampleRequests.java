package io.gokafka.transport.kafka;

import io.gokafka.api.access.Security;
import io.gokafka.api.config.Settings;
import io.gokafka.api.record.Compression;
import io.gokafka.api.request.Requests;
import io.gokafka.api.transport.TopicDirectory;
import io.gokafka.api.transport.TransportContext;
import io.gokafka.fuzz.SampleBatches;
import io.gokafka.transport.kafka.server.KafkaApis;
import io.gokafka.transport.kafka.server.ServerSettings;
import java.nio.ByteBuffer;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.types.BoundField;
import org.apache.kafka.common.protocol.types.Schema;
import org.apache.kafka.common.protocol.types.Struct;
import org.apache.kafka.common.protocol.types.TaggedFields;
import org.apache.kafka.common.protocol.types.Type;
import org.apache.kafka.common.record.internal.MemoryRecords;

/** Requests with plausible values and one element in each array, so that they reach the broker. */
public final class SampleRequests {
    /** Enough for cubic time to show. */
    private static final int CROWD = 1500;

    private static final TopicDirectory.Topic TOPIC = new TopicDirectory.Topic("orders", new UUID(1, 2), 2);

    private static final TopicDirectory TOPICS = new TopicDirectory() {
        @Override
        public Optional<Topic> find(String name) {
            return Optional.of(TOPIC).filter(topic -> topic.name().equals(name));
        }

        @Override
        public Optional<Topic> find(UUID id) {
            return Optional.of(TOPIC).filter(topic -> topic.id().equals(id));
        }
    };

    /** The number of the array that gets many elements, counted in the order of the fields; -1 for none. */
    private final int crowded;

    private int arrays;

    private SampleRequests(int crowded) {
        this.crowded = crowded;
    }

    /** All APIs, in front of a broker that has the topic of the samples. */
    public static KafkaApis apis(Requests broker) {
        return ServedApis.of(
                new TransportContext(
                        broker, Settings.defaults(), 1 << 20, TOPICS, Security.OFF, InstantSource.system()),
                ServerSettings.of(Settings.defaults()));
    }

    /** A request with its size and its header. */
    public static byte[] frame(ApiKeys key, short version) {
        return new SampleRequests(-1).build(key, version);
    }

    /** One request for each array, in which that array has many elements. Their texts differ, and have the same hash code. */
    public static List<byte[]> crowded(ApiKeys key, short version) {
        SampleRequests counter = new SampleRequests(-1);
        counter.build(key, version);
        return IntStream.range(0, counter.arrays)
                .mapToObj(array -> new SampleRequests(array).build(key, version))
                .toList();
    }

    /** "Aa" and "BB" have the same hash code. */
    private static String colliding(int number) {
        return Integer.toBinaryString(number | 1 << 11).replace("0", "Aa").replace("1", "BB");
    }

    private byte[] build(ApiKeys key, short version) {
        Schema schema = key.messageType.requestSchemas()[version];
        Object body = value(schema, 0);
        int tags = key.requestHeaderVersion(version) >= 2 ? 1 : 0;
        ByteBuffer frame = ByteBuffer.allocate(Integer.BYTES + 10 + tags + schema.sizeOf(body));
        frame.putInt(frame.capacity() - Integer.BYTES)
                .putShort(key.id)
                .putShort(version)
                .putInt(1)
                .putShort((short) 0);
        schema.write(frame.position(frame.position() + tags), body);
        return frame.array();
    }

    /** @param number that of the element of the crowded array, from 1; 0 outside of that array */
    private Object value(Type type, int number) {
        if (type.isArray()) {
            Type element = type.arrayElementType().orElseThrow();
            return number == 0 && arrays++ == crowded
                    ? IntStream.rangeClosed(1, CROWD)
                            .mapToObj(each -> value(element, each))
                            .toArray()
                    : new Object[] {value(element, number)};
        }
        if (type instanceof Schema schema) {
            Struct struct = new Struct(schema);
            for (BoundField field : schema.fields()) {
                struct.set(field, value(field.def.type, number));
            }
            return struct;
        }
        if (type instanceof TaggedFields) {
            return new TreeMap<Integer, Object>();
        }
        return switch (type.toString().replace("COMPACT_", "").replace("NULLABLE_", "")) {
            case "BOOLEAN" -> false;
            case "INT8" -> (byte) 2;
            case "INT16" -> (short) 1;
            case "UINT16", "INT32" -> 1;
            case "INT64" -> 1L;
            case "FLOAT64" -> 1.0;
            case "UUID" -> new Uuid(1, 2 + number);
            case "STRING" -> number == 0 ? TOPIC.name() : colliding(number);
            case "BYTES" -> ByteBuffer.allocate(32);
            case "RECORDS" ->
                MemoryRecords.readableRecords(
                        ByteBuffer.wrap(SampleBatches.produced(Compression.NONE).getFirst()));
            default -> throw new AssertionError("the protocol has a new type: " + type);
        };
    }
}
