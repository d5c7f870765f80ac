package io.gokafka.transport.grpc.codec;

import com.google.protobuf.Message;
import io.gokafka.api.request.Request;
import io.gokafka.api.request.Response;
import io.gokafka.common.request.RequestTypes;
import io.gokafka.transport.grpc.codec.derive.Conversion;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.Marshaller;
import io.grpc.MethodDescriptor.PrototypeMarshaller;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A mapping derived from a request's record, the RPC's messages and {@link MappingRules}. Conversions are derived on first use, so a
 * process pays only for the requests that it sends or receives.
 */
final class DerivedMapping<T extends Request<R>, R extends Response, Q extends Message, A extends Message>
        implements Mapping<T, R, Q, A> {
    private final Class<T> type;
    private final MethodDescriptor<Q, A> method;

    /** Two threads may derive at once. Their results are equivalent. */
    private volatile @Nullable Conversions derived;

    private record Conversions(Conversion request, Conversion answer) {}

    DerivedMapping(Class<T> type, MethodDescriptor<Q, A> generated) {
        this.type = type;
        this.method = Methods.aliasing(generated);
    }

    @Override
    public Class<T> type() {
        return type;
    }

    @Override
    public MethodDescriptor<Q, A> method() {
        return method;
    }

    @Override
    @SuppressWarnings("unchecked") // derived for this message
    public Q write(T request) {
        return (Q) conversions().request().write(request);
    }

    @Override
    public T read(Q message) {
        return type.cast(conversions().request().read(message));
    }

    @Override
    @SuppressWarnings("unchecked") // derived for this message
    public A writeResponse(R answer) {
        return (A) conversions().answer().write(answer);
    }

    @Override
    @SuppressWarnings("unchecked") // derived for the response type
    public R readResponse(A message) {
        return (R) conversions().answer().read(message);
    }

    @Override
    public boolean isRepeatable() {
        return CallRules.isRepeatable(type);
    }

    @Override
    public Duration timeout(T request, Duration usual) {
        return CallRules.timeout(request, usual);
    }

    private Conversions conversions() {
        Conversions known = derived;
        if (known == null) {
            known = new Conversions(
                    derive(type, method.getRequestMarshaller()),
                    derive(RequestTypes.responseOf(type), method.getResponseMarshaller()));
            derived = known;
        }
        return known;
    }

    private static Conversion derive(Type record, Marshaller<? extends Message> marshaller) {
        Message prototype = ((PrototypeMarshaller<? extends Message>) marshaller).getMessagePrototype();
        return MappingRules.DERIVATION.message(record, Objects.requireNonNull(prototype));
    }
}
