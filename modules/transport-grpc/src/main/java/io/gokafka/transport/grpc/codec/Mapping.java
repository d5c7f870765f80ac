package io.gokafka.transport.grpc.codec;

import com.google.protobuf.Message;
import io.gokafka.api.request.Request;
import io.gokafka.api.request.Response;
import io.grpc.MethodDescriptor;
import java.time.Duration;

/**
 * Converts one request type to and from messages, for both client and server. Input from a peer is untrusted: reading an invalid message
 * throws {@link IllegalArgumentException} or {@link io.gokafka.api.request.RequestException} with the reason.
 *
 * @param <T> the request type
 * @param <R> the response type
 * @param <Q> the request message
 * @param <A> the response message
 */
public interface Mapping<T extends Request<R>, R extends Response, Q extends Message, A extends Message> {
    /** The request type. */
    Class<T> type();

    /** The RPC that carries the request. */
    MethodDescriptor<Q, A> method();

    /** Encodes a request. */
    Q write(T request);

    /** Decodes a request. */
    T read(Q message);

    /** Encodes a response. The message may share memory with it. */
    A writeResponse(R answer);

    /** Decodes a response, which may share memory with the message. */
    R readResponse(A message);

    /** Whether the request is idempotent. If so, a lost response is reported as UNAVAILABLE, and otherwise as INDETERMINATE. */
    default boolean isRepeatable() {
        return true;
    }

    /** How long a client waits for the response. */
    default Duration timeout(T request, Duration usual) {
        return usual;
    }
}
