package io.gokafka.transport.kafka.server;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.request.BrokerProof;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Failure;
import io.gokafka.api.request.Metadata;
import io.gokafka.api.request.Request;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.Requests;
import io.gokafka.api.request.Response;
import io.gokafka.fuzz.Bytes;
import io.gokafka.fuzz.Fuzz;
import io.gokafka.transport.kafka.SampleRequests;
import io.gokafka.transport.kafka.api.Api;
import io.gokafka.transport.kafka.api.Call;
import io.gokafka.transport.kafka.api.ConnectionEndException;
import java.io.ByteArrayInputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.DeleteRecordsRequestData;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.MessageUtil;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Requests of every version of every API: cut from a stream, decoded, mapped to the broker's requests, and answered. */
@Tag("long")
class KafkaRequestFuzzTest {
    private static final int MAX_REQUEST_BYTES = 1 << 20;

    private static final Failure REFUSED = Failure.of(ErrorCode.INVALID_REQUEST, "refused by the test");

    /** The broker refuses each request, but answers Metadata for an odd number of topic ids. */
    private final KafkaApis apis = SampleRequests.apis(new Requests() {
        @Override
        @SuppressWarnings("unchecked") // the answer to Metadata
        public <R extends Response> CompletableFuture<R> submit(Request<R> request, RequestContext context) {
            if (request instanceof Metadata metadata && metadata.topicIds().size() % 2 == 1) {
                Map<UUID, Failure> unknown = new HashMap<>();
                metadata.topicIds().forEach(id -> unknown.put(id, REFUSED));
                return CompletableFuture.completedFuture((R) new Metadata.Result(
                        "c", List.of(), Optional.empty(), List.of(), List.of(), Map.of(), unknown, ""));
            }
            return CompletableFuture.failedFuture(REFUSED.toException());
        }
    });

    @Test
    void requests() throws Exception {
        List<byte[]> samples = new ArrayList<>();
        for (Api<?> api : apis.all()) {
            for (short version = api.oldest(); version <= api.newest(); version++) {
                samples.add(SampleRequests.frame(api.key(), version));
            }
        }
        Fuzz.of("kafka-request", this::serve)
                .refusesWith(BadRequestException.class)
                .refusesWith(ConnectionEndException.class)
                .samples(samples)
                .repairsWith(KafkaRequestFuzzTest::repairSize)
                .mayAllocateMiB(4)
                .inputs(20_000)
                .run();
    }

    /** Mutations do not come upon an array of many elements with its right count. */
    @Test
    void crowdedArrays() throws Exception {
        Fuzz<?> fuzz = Fuzz.of("kafka-crowded", this::serve)
                .refusesWith(BadRequestException.class)
                .refusesWith(ConnectionEndException.class)
                .mayAllocateMiB(16)
                .inputs(0);
        for (Api<?> api : apis.all()) {
            SampleRequests.crowded(api.key(), api.oldest()).forEach(fuzz::found);
            SampleRequests.crowded(api.key(), api.newest()).forEach(fuzz::found);
        }
        MetadataRequestData metadata = new MetadataRequestData();
        DeleteTopicsRequestData deletion = new DeleteTopicsRequestData();
        for (int i = 0; i < 2000; i++) {
            metadata.topics()
                    .add(new MetadataRequestData.MetadataRequestTopic()
                            .setTopicId(new Uuid(7, i))
                            .setName(null));
            deletion.topics().add(new DeleteTopicsRequestData.DeleteTopicState().setTopicId(new Uuid(7, i)));
        }
        fuzz.found(frame(metadata, 12)).found(frame(deletion, 6));
        metadata.topics().removeLast();
        fuzz.found(frame(metadata, 12)).run();
    }

    @Test
    void requestsForManyTopicsAndPartitionsAreServed() throws Exception {
        MetadataRequestData metadata = new MetadataRequestData();
        DeleteRecordsRequestData.DeleteRecordsTopic topic =
                new DeleteRecordsRequestData.DeleteRecordsTopic().setName("orders");
        for (int i = 0; i < 10_000; i++) {
            metadata.topics().add(new MetadataRequestData.MetadataRequestTopic().setName("topic-" + i));
            topic.partitions().add(new DeleteRecordsRequestData.DeleteRecordsPartition().setPartitionIndex(i));
        }
        assertTrue(serve(frame(metadata, 12)).isPresent());
        assertTrue(serve(frame(new DeleteRecordsRequestData().setTopics(List.of(topic)), 2))
                .isPresent());
    }

    /** Of a version with tagged fields. */
    private static byte[] frame(ApiMessage request, int version) {
        ByteBuffer header =
                ByteBuffer.allocate(15).putShort(4, request.apiKey()).putShort(6, (short) version);
        return repairSize(Bytes.join(
                header.array(),
                Bytes.of(MessageUtil.toByteBufferAccessor(request, (short) version)
                        .buffer())));
    }

    private Optional<ApiMessage> serve(byte[] stream) throws Exception {
        FrameReader frames = new FrameReader(
                Channels.newChannel(new ByteArrayInputStream(stream)),
                new FrameLimits(apis, MAX_REQUEST_BYTES),
                new RequestMemory(64 << 20, () -> 0),
                new Progress(() -> 0),
                () -> {});
        Frame frame = frames.next();
        if (frame == null) {
            return Optional.empty();
        }
        return answer(frame.api(), frame.bytes());
    }

    /** Takes the steps of {@link Dispatcher} on this thread. The dispatcher hands costly requests to threads that the fuzzer does not measure. */
    private static <Q extends ApiMessage> Optional<ApiMessage> answer(Api<Q> api, ByteBuffer bytes) throws Exception {
        short version = bytes.getShort(Short.BYTES);
        var _ = Decoder.header(api, version, bytes);
        Optional<OldVersion> old = OldVersion.find(api.key(), version);
        return old.isEmpty()
                ? answer(api, version, bytes)
                : answer(api, (short) old.get().servedAs(), old.get().convertRequest(bytes));
    }

    private static <Q extends ApiMessage> Optional<ApiMessage> answer(Api<Q> api, short version, ByteBuffer bytes)
            throws Exception {
        if (version < api.oldest() || version > api.newest()) {
            return Optional.empty();
        }
        Q body = Decoder.cheapBody(api, version, bytes, true).orElseGet(() -> Decoder.body(api, version, bytes, true));
        RequestContext client = new RequestContext("client", "host:1", BrokerProof.NONE);
        try {
            ApiMessage answer = api.answer(body, new Call(version, client, "kafka", () -> {}))
                    .get();
            assertDoesNotThrow(() -> MessageUtil.toByteBufferAccessor(answer, version));
            return Optional.of(answer);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof ConnectionEndException end ? end : e;
        }
    }

    private static byte[] repairSize(byte[] frame) {
        if (frame.length >= Integer.BYTES) {
            ByteBuffer.wrap(frame).putInt(frame.length - Integer.BYTES);
        }
        return frame;
    }
}
