package io.gokafka.transport.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.AlterAcls;
import io.gokafka.api.request.CommitOffsets;
import io.gokafka.api.request.CreateTopic;
import io.gokafka.api.request.DeleteTopic;
import io.gokafka.api.request.DescribeAcls;
import io.gokafka.api.request.DescribeConfig;
import io.gokafka.api.request.DescribeLogs;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.ListOffsets;
import io.gokafka.api.security.Acl;
import io.gokafka.api.security.Operation;
import io.gokafka.api.security.ResourceType;
import io.gokafka.transport.kafka.api.Asked;
import io.gokafka.transport.kafka.api.Wire;
import io.gokafka.transport.kafka.api.World;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The versions that Kafka 4 has dropped, over a socket. The codec lacks these versions, so the test writes their fields itself. */
final class OldVersionsTest {
    private static final short OK = 0;
    private static final byte TOPIC = 2;
    private static final int NO_THROTTLE = 0;
    private static final Acl ACL = Acl.allow("ann", Operation.READ, ResourceType.TOPIC, "orders");
    private static final byte[] ANN_MAY_READ = bytes("User:ann", "*", (byte) 3, (byte) 3);

    private final Asked broker = World.cluster();
    private final KafkaWorld world = new KafkaWorld(Map.of());

    @BeforeEach
    void script() {
        world.broker.answersWith(request -> broker.submit(request, Wire.CLIENT));
    }

    @AfterEach
    void close() {
        world.close();
    }

    @Test
    void offsetCommit1IsStored() {
        broker.with(CommitOffsets.class, _ -> new CommitOffsets.Result(Map.of()));

        assertResponse(
                ask(ApiKeys.OFFSET_COMMIT, 1, "billing", 7, "m", 1, "orders", 2, 0, 41L, -1L, "a", 1, 42L, 99L, "b"),
                1,
                "orders",
                2,
                0,
                OK,
                1,
                OK);

        CommitOffsets commit = broker.only(CommitOffsets.class);
        assertEquals(Optional.of(new CommitOffsets.Member("m", 7)), commit.member());
        assertEquals(
                List.of("41a", "42b"),
                commit.offsets().values().stream()
                        .map(each -> each.offset() + each.metadata())
                        .sorted()
                        .toList());
    }

    @Test
    void listOffsets0GetsOneOffsetOrNone() {
        byte[] latest = bytes(-1, 1, "orders", 1, 0, -1L, 1);
        broker.with(ListOffsets.class, _ -> new ListOffsets.Result(42, -1));
        assertResponse(ask(ApiKeys.LIST_OFFSETS, 0, latest), 1, "orders", 1, 0, OK, 1, 42L);

        broker.failing(ListOffsets.class, ErrorCode.NOT_LEADER);
        assertResponse(ask(ApiKeys.LIST_OFFSETS, 0, latest), 1, "orders", 1, 0, (short) 6, 0);
    }

    @Test
    void topicsAreCreatedAndDeleted() {
        byte[] creation = bytes(1, "orders", 6, (short) 3, 0, 1, "retention.ms", "5", 10_000);
        broker.with(CreateTopic.class, _ -> new CreateTopic.Result(World.ORDERS));
        assertResponse(ask(ApiKeys.CREATE_TOPICS, 0, creation), 1, "orders", OK);
        assertEquals(
                new CreateTopic("orders", 6, 3, Map.of("retention.ms", "5"), false), broker.only(CreateTopic.class));

        broker.failing(CreateTopic.class, ErrorCode.TOPIC_EXISTS);
        assertResponse(ask(ApiKeys.CREATE_TOPICS, 1, creation, true), 1, "orders", (short) 36, "it is so");
        assertTrue(broker.all(CreateTopic.class).getLast().validateOnly());

        broker.with(DeleteTopic.class, _ -> new DeleteTopic.Result());
        assertResponse(ask(ApiKeys.DELETE_TOPICS, 0, 1, "orders", 10_000), 1, "orders", OK);
    }

    @Test
    void aclsOfVersion0AreLiteral() {
        List<Acl> stored = List.of(ACL, Acl.allow("ann", Operation.READ, ResourceType.TOPIC, "orders*"));
        broker.with(
                DescribeAcls.class,
                asked -> new DescribeAcls.Result(
                        stored.stream().filter(asked.filter()::selects).toList()));
        broker.with(AlterAcls.class, _ -> new AlterAcls.Result(List.of(ACL)));
        byte[] acl = bytes(TOPIC, "orders", ANN_MAY_READ);

        assertResponse(ask(ApiKeys.CREATE_ACLS, 0, 1, acl), NO_THROTTLE, 1, OK, "");
        assertEquals(List.of(ACL), broker.only(AlterAcls.class).add());
        assertResponse(ask(ApiKeys.DESCRIBE_ACLS, 0, acl), NO_THROTTLE, OK, "", 1, TOPIC, "orders", 1, ANN_MAY_READ);
        assertResponse(ask(ApiKeys.DELETE_ACLS, 0, 1, acl), NO_THROTTLE, 1, OK, "", 1, OK, "", acl);
    }

    @Test
    void describeConfigs0TellsWhichValuesAreDefaults() {
        broker.with(
                DescribeConfig.class,
                _ -> new DescribeConfig.Result(
                        List.of(entry("a", DescribeConfig.Source.TOPIC), entry("b", DescribeConfig.Source.DEFAULT))));

        byte[] configs = bytes(2, "a", "5", false, false, false, "b", "5", false, true, false);
        assertResponse(
                ask(ApiKeys.DESCRIBE_CONFIGS, 0, 1, TOPIC, "orders", -1),
                NO_THROTTLE,
                1,
                OK,
                "",
                TOPIC,
                "orders",
                configs);
    }

    @Test
    void describeLogDirs0TellsTheSizes() {
        DescribeLogs.Log log = new DescribeLogs.Log(new TopicPartition("orders", 0), 700, 2);
        broker.with(DescribeLogs.class, _ -> new DescribeLogs.Result("/data", 9000, 8000, List.of(log)));

        assertResponse(
                ask(ApiKeys.DESCRIBE_LOG_DIRS, 0, -1), NO_THROTTLE, 1, OK, "/data", 1, "orders", 1, 0, 700L, 2L, false);
    }

    @Test
    void aMalformedRequestOnlyClosesItsConnection() {
        assertEquals(0, ask(ApiKeys.OFFSET_COMMIT, 1, "billing", 7, "m", Integer.MAX_VALUE, "orders").length);
        assertEquals(List.of(), world.broker.received());
        assertEquals(List.of(), world.transport.warnings());
    }

    @Test
    void aClientOfAVersionThatIsNotServedIsNamed() {
        assertEquals(0, ask(ApiKeys.OFFSET_COMMIT, 0, "billing", 0).length);
        assertTrue(ask(ApiKeys.API_VERSIONS, 99, (byte) 0).length > 0, "a negotiation is no fault");

        assertEquals(
                List.of(
                        "Kafka client 'old' at 127.0.0.1 was disconnected in the last hour for using OffsetCommit version 0."
                                + " The supported versions are 1 to 10. Upgrade the client, or set Kafka version 2.1 or newer in its configuration."),
                world.transport.warnings());
    }

    private static DescribeConfig.Entry entry(String name, DescribeConfig.Source source) {
        return new DescribeConfig.Entry(name, Optional.of("5"), source, DescribeConfig.Type.LONG, false, "");
    }

    private byte[] ask(ApiKeys key, int version, Object... fields) {
        byte[] request = bytes(key.id, (short) version, 77, "old", bytes(fields));
        try (RawClient client = world.connect()) {
            client.sendInVain(bytes(request.length, request));
            return client.rest();
        }
    }

    private static void assertResponse(byte[] actual, Object... fields) {
        byte[] expected = bytes(77, bytes(fields));
        assertArrayEquals(bytes(expected.length, expected), actual);
    }

    private static byte[] bytes(Object... fields) {
        ByteBuffer out = ByteBuffer.allocate(1000);
        for (Object field : fields) {
            switch (field) {
                case Boolean flag -> out.put((byte) (flag ? 1 : 0));
                case Byte number -> out.put(number);
                case Short number -> out.putShort(number);
                case Integer number -> out.putInt(number);
                case Long number -> out.putLong(number);
                case String text -> out.putShort((short) text.length()).put(text.getBytes(UTF_8));
                default -> out.put((byte[]) field);
            }
        }
        return Arrays.copyOf(out.array(), out.position());
    }
}
