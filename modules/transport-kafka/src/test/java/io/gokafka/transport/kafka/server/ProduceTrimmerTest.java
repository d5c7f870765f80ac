package io.gokafka.transport.kafka.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gokafka.transport.kafka.api.SkippedBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.types.RawTaggedField;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.RequestUtils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

final class ProduceTrimmerTest {
    private static final int ROOM = 1_000;

    private final Random random = new Random(1);

    static IntStream versions() {
        return IntStream.rangeClosed(3, ApiKeys.PRODUCE.latestVersion());
    }

    @ParameterizedTest
    @MethodSource("versions")
    void batchesThatDoNotFitAreReplacedAndEverythingElseIsKept(int version) throws IOException {
        ByteBuffer first = bytes(600);
        ByteBuffer last = bytes(400);
        ByteBuffer sent = request(version, List.of(bytes(ROOM + 1), first, bytes(401), last));

        assertEquals(
                request(
                        version,
                        List.of(placeholder(SkippedBatch.TOO_LARGE), first, placeholder(SkippedBatch.NO_ROOM), last)),
                trim(sent, sent.remaining()));
        assertEquals(0, sent.remaining());
    }

    @Test
    void aFieldCannotReachIntoTheNextRequest() {
        ByteBuffer sent = request(7, List.of(bytes(2 * ROOM)));
        assertThrows(BadRequestException.class, () -> trim(sent, sent.remaining() - 1));
    }

    @Test
    void aRequestThatIsTooLargeWithoutItsBatchesIsRejected() {
        ByteBuffer sent =
                request(7, IntStream.range(0, 30_000).mapToObj(_ -> bytes(20)).toList());
        assertThrows(BadRequestException.class, () -> trim(sent, sent.remaining()));
    }

    /** The bytes arrive in small pieces. */
    private ByteBuffer trim(ByteBuffer sent, int size) throws IOException {
        return ProduceTrimmer.read(
                atMost -> {
                    ByteBuffer part = sent.slice(sent.position(), 1 + random.nextInt(Math.min(atMost, 50)));
                    sent.position(sent.position() + part.remaining());
                    return part;
                },
                size,
                ROOM);
    }

    private ByteBuffer bytes(int count) {
        byte[] bytes = new byte[count];
        random.nextBytes(bytes);
        return ByteBuffer.wrap(bytes);
    }

    private static ByteBuffer placeholder(SkippedBatch reason) {
        return ByteBuffer.allocate(SkippedBatch.BYTES).putLong(0, reason.placeholder());
    }

    /** Each batch goes to its own topic. */
    private static ByteBuffer request(int version, List<ByteBuffer> batches) {
        ProduceRequestData body =
                new ProduceRequestData().setAcks((short) -1).setTransactionalId(version % 2 == 0 ? "id" : null);
        for (int i = 0; i < batches.size(); i++) {
            PartitionProduceData partition = new PartitionProduceData()
                    .setIndex(i)
                    .setRecords(MemoryRecords.readableRecords(batches.get(i).duplicate()));
            if (version >= 9) {
                partition.unknownTaggedFields().add(new RawTaggedField(200, new byte[130]));
            }
            body.topicData()
                    .add(new TopicProduceData()
                            .setName("topic-" + i)
                            .setTopicId(new Uuid(1, i))
                            .setPartitionData(List.of(partition)));
        }
        RequestHeaderData header = new RequestHeaderData()
                .setRequestApiKey(ApiKeys.PRODUCE.id)
                .setRequestApiVersion((short) version)
                .setClientId("client");
        return RequestUtils.serialize(
                header, ApiKeys.PRODUCE.requestHeaderVersion((short) version), body, (short) version);
    }
}
