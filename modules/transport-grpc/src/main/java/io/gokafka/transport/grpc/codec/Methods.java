package io.gokafka.transport.grpc.codec;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.UnsafeByteOperations;
import io.gokafka.transport.grpc.proto.ConsumeRequest;
import io.gokafka.transport.grpc.proto.ConsumeResponse;
import io.gokafka.transport.grpc.proto.ListManyOffsetsRequest;
import io.gokafka.transport.grpc.proto.ListManyOffsetsResponse;
import io.gokafka.transport.grpc.proto.LogGrpc;
import io.gokafka.transport.grpc.proto.ProduceStreamRequest;
import io.gokafka.transport.grpc.proto.ProduceStreamResponse;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.Marshaller;
import io.grpc.MethodDescriptor.PrototypeMarshaller;
import io.grpc.Status;

/** The API's RPCs, with a marshaller that copies a message's bytes only once. */
public final class Methods {
    /** Produces with many requests in flight. */
    public static final MethodDescriptor<ProduceStreamRequest, ProduceStreamResponse> PRODUCE_STREAM =
            aliasing(LogGrpc.getProduceStreamMethod());

    /** Streams a partition's records. */
    public static final MethodDescriptor<ConsumeRequest, ConsumeResponse> CONSUME =
            aliasing(LogGrpc.getConsumeMethod());

    /** Looks up the offsets of many partitions. */
    public static final MethodDescriptor<ListManyOffsetsRequest, ListManyOffsetsResponse> LIST_MANY_OFFSETS =
            LogGrpc.getListManyOffsetsMethod();

    private Methods() {}

    /**
     * Parses a message, whose {@code bytes} fields then share the array.
     *
     * @throws io.grpc.StatusRuntimeException {@code INVALID_ARGUMENT} if the bytes are not a message of the prototype's type
     */
    @SuppressWarnings("unchecked") // a message's parser returns its own class
    public static <M extends Message> M parse(M prototype, byte[] bytes) {
        try {
            CodedInputStream in = UnsafeByteOperations.unsafeWrap(bytes).newCodedInput();
            in.enableAliasing(true);
            M message = (M) prototype.getParserForType().parseFrom(in);
            in.checkLastTagWas(0);
            return message;
        } catch (InvalidProtocolBufferException e) {
            throw Status.INVALID_ARGUMENT
                    .withDescription("the message is not a valid "
                            + prototype.getDescriptorForType().getFullName() + ": " + e.getMessage())
                    .asRuntimeException();
        }
    }

    static <Q extends Message, A extends Message> MethodDescriptor<Q, A> aliasing(MethodDescriptor<Q, A> generated) {
        return generated.toBuilder(
                        aliasing(generated.getRequestMarshaller()), aliasing(generated.getResponseMarshaller()))
                .build();
    }

    private static <M extends Message> Marshaller<M> aliasing(Marshaller<M> generated) {
        if (generated instanceof PrototypeMarshaller<M> marshaller) {
            return new AliasingMarshaller<>(marshaller);
        }
        throw new IllegalStateException("generated code has no prototype: " + generated);
    }
}
