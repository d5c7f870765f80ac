package io.gokafka.transport.grpc.codec;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.request.Request;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.Response;
import io.gokafka.fuzz.Bytes;
import io.gokafka.fuzz.Fuzz;
import io.gokafka.fuzz.SampleBatches;
import io.gokafka.tck.transport.TransportSamples;
import io.gokafka.transport.grpc.proto.NewRecord;
import io.gokafka.transport.grpc.proto.NewRecords;
import io.gokafka.transport.grpc.proto.ProduceRequest;
import io.gokafka.transport.grpc.proto.Producer;
import io.grpc.StatusRuntimeException;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The messages of all calls. The first byte of an input chooses the call. */
@Tag("long")
class GrpcFuzzTest {
    @Test
    void requests() throws Exception {
        refusing(Fuzz.<Request<?>>of("grpc-request", bytes -> request(mapping(bytes), message(bytes))))
                .writesWith(request -> input(mapping(request), request))
                .values(TransportSamples.all().stream()
                        .map(Map.Entry::getKey)
                        .filter(GrpcFuzzTest::isMapped)
                        .toList())
                .inputs(6000)
                .run();
    }

    @Test
    void answers() throws Exception {
        refusing(Fuzz.<Response>of("grpc-answer", bytes -> answer(mapping(bytes), message(bytes))))
                .samples(TransportSamples.all().stream()
                        .filter(sample -> isMapped(sample.getKey()))
                        .map(sample -> answerInput(mapping(sample.getKey()), sample.getValue()))
                        .toList())
                .inputs(6000)
                .run();
    }

    /** The broker packs these records into a batch. */
    @Test
    void records() throws Exception {
        NewRecord record = NewRecord.newBuilder()
                .setKey(ByteString.copyFromUtf8("key"))
                .setValue(ByteString.copyFromUtf8("value"))
                .setTimestampMs(SampleBatches.TIME)
                .addHeaders(io.gokafka.transport.grpc.proto.Header.newBuilder().setKey("trace"))
                .build();
        NewRecords records = NewRecords.newBuilder()
                .addRecords(record)
                .addRecords(NewRecord.getDefaultInstance())
                .setProducer(Producer.newBuilder().setId(7).setEpoch(1).setSequence(3))
                .build();
        refusing(Fuzz.of("grpc-records", bytes -> {
                    ProduceRequest message = Mappings.PRODUCE.method().parseRequest(new ByteArrayInputStream(bytes));
                    RecordBatch batch = Mappings.PRODUCE.read(message).batch();
                    if (message.hasRecords()) {
                        assertEquals(
                                message.getRecords().getRecordsCount(),
                                RecordBatch.verified(batch.buffer()).records().size());
                    }
                    return batch;
                }))
                .samples(List.of(ProduceRequest.newBuilder()
                        .setTopic("orders")
                        .setRecords(records)
                        .build()
                        .toByteArray()))
                .run();
    }

    private static <T> Fuzz<T> refusing(Fuzz<T> fuzz) {
        return fuzz.refusesWith(StatusRuntimeException.class)
                .refusesWith(IllegalArgumentException.class)
                .refusesWith(RequestException.class);
    }

    private static boolean isMapped(Request<?> request) {
        return Mappings.ALL.stream().anyMatch(mapping -> mapping.type().isInstance(request));
    }

    private static Mapping<?, ?, ?, ?> mapping(Request<?> request) {
        return Mappings.ALL.stream()
                .filter(mapping -> mapping.type().isInstance(request))
                .findFirst()
                .orElseThrow();
    }

    private static Mapping<?, ?, ?, ?> mapping(byte[] input) {
        return Mappings.ALL.get(input.length == 0 ? 0 : Byte.toUnsignedInt(input[0]) % Mappings.ALL.size());
    }

    private static InputStream message(byte[] input) {
        return new ByteArrayInputStream(input, Math.min(1, input.length), input.length);
    }

    private static <Q extends Message> Request<?> request(Mapping<?, ?, Q, ?> mapping, InputStream message) {
        return mapping.read(mapping.method().parseRequest(message));
    }

    private static <A extends Message> Response answer(Mapping<?, ?, ?, A> mapping, InputStream message) {
        return mapping.readResponse(mapping.method().parseResponse(message));
    }

    private static <T extends Request<R>, R extends Response> byte[] input(
            Mapping<T, R, ?, ?> mapping, Request<?> request) {
        return input(mapping, mapping.write(mapping.type().cast(request)));
    }

    @SuppressWarnings("unchecked") // a sample has the answer to its request
    private static <R extends Response> byte[] answerInput(Mapping<?, R, ?, ?> mapping, Response answer) {
        return input(mapping, mapping.writeResponse((R) answer));
    }

    private static byte[] input(Mapping<?, ?, ?, ?> mapping, Message message) {
        return Bytes.join(new byte[] {(byte) Mappings.ALL.indexOf(mapping)}, message.toByteArray());
    }
}
