package io.gokafka.transport.grpc.codec;

import com.google.protobuf.Message;
import io.grpc.KnownLength;
import io.grpc.MethodDescriptor.PrototypeMarshaller;
import io.grpc.Status;
import java.io.IOException;
import java.io.InputStream;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Reads a message into a dedicated array that its {@code bytes} fields then share. The generated marshaller would copy each field again,
 * and a record batch makes up nearly all of its message.
 */
final class AliasingMarshaller<M extends Message> implements PrototypeMarshaller<M> {
    private final PrototypeMarshaller<M> generated;
    private final M prototype;

    AliasingMarshaller(PrototypeMarshaller<M> generated) {
        this.generated = generated;
        this.prototype = Objects.requireNonNull(generated.getMessagePrototype());
    }

    @Override
    public InputStream stream(M message) {
        return generated.stream(message);
    }

    @Override
    public M parse(InputStream stream) {
        try {
            return Methods.parse(prototype, allBytes(stream));
        } catch (IOException e) {
            throw Status.INTERNAL.withDescription(e.getMessage()).withCause(e).asRuntimeException();
        }
    }

    private static byte[] allBytes(InputStream stream) throws IOException {
        if (!(stream instanceof KnownLength)) {
            return stream.readAllBytes(); // a compressed message, whose decompressed size gRPC limits
        }
        byte[] bytes = new byte[stream.available()];
        stream.readNBytes(bytes, 0, bytes.length);
        return bytes;
    }

    @Override
    public @Nullable M getMessagePrototype() {
        return prototype;
    }

    @Override
    public Class<M> getMessageClass() {
        return generated.getMessageClass();
    }
}
