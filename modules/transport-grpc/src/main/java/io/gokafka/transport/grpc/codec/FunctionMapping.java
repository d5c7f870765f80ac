package io.gokafka.transport.grpc.codec;

import com.google.protobuf.Message;
import io.gokafka.api.request.Request;
import io.gokafka.api.request.Response;
import io.grpc.MethodDescriptor;
import java.util.function.Function;

/** A {@link Mapping} that is made of four functions. */
record FunctionMapping<T extends Request<R>, R extends Response, Q extends Message, A extends Message>(
        Class<T> type,
        MethodDescriptor<Q, A> method,
        boolean isRepeatable,
        Function<T, Q> writer,
        Function<Q, T> reader,
        Function<R, A> answerWriter,
        Function<A, R> answerReader)
        implements Mapping<T, R, Q, A> {
    FunctionMapping {
        method = Methods.aliasing(method);
    }

    @Override
    public Q write(T request) {
        return writer.apply(request);
    }

    @Override
    public T read(Q message) {
        return reader.apply(message);
    }

    @Override
    public A writeAnswer(R answer) {
        return answerWriter.apply(answer);
    }

    @Override
    public R readAnswer(A message) {
        return answerReader.apply(message);
    }
}
