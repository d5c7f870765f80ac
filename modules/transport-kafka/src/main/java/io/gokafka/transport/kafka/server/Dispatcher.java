package io.gokafka.transport.kafka.server;

import io.gokafka.api.request.BrokerProof;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.security.Rights;
import io.gokafka.api.security.Session;
import io.gokafka.transport.kafka.api.Api;
import io.gokafka.transport.kafka.api.Call;
import io.gokafka.transport.kafka.api.Login;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.jspecify.annotations.Nullable;

/**
 * Decodes a request and hands it to its API.
 *
 * <p>Safe for use by several threads.
 */
final class Dispatcher {
    /** Smaller requests take little memory, whatever they have in them. */
    private static final int LARGE = 4 << 20;

    /** What the objects of one large request may take; there is one such at a time. */
    private static final long MOST_MEMORY = Runtime.getRuntime().maxMemory() / 4;

    private final String endpoint;
    private final Rights rights;
    private final Throttle throttle;

    /** For requests that come to the listener with this {@linkplain Call#endpoint name}. */
    Dispatcher(String endpoint, Rights rights, Throttle throttle) {
        this.rights = rights;
        this.throttle = throttle;
        this.endpoint = endpoint;
    }

    /**
     * Hands a request on.
     *
     * @param remote the client's address, for people
     * @throws BadRequestException when it is not of the protocol, or of a version that is not served
     */
    PendingAnswer dispatch(Frame frame, String remote, Login login) throws InterruptedException {
        return dispatch(frame, remote, login, null);
    }

    /** The same; a Produce request first waits in {@code throttled}, if that is given. */
    PendingAnswer dispatch(Frame frame, String remote, Login login, @Nullable ThrottledProduce throttled)
            throws InterruptedException {
        return dispatch(frame.api(), frame, remote, login, throttled);
    }

    private <Q extends ApiMessage> PendingAnswer dispatch(
            Api<Q> api, Frame frame, String remote, Login login, @Nullable ThrottledProduce throttled)
            throws InterruptedException {
        ByteBuffer bytes = frame.bytes();
        short version = bytes.getShort(Short.BYTES);
        RequestHeaderData header = header(api, version, bytes);
        if (version < api.oldest() || version > api.newest()) {
            return unsupported(api, header, frame);
        }
        Q body = body(api, version, bytes);
        Consumer<ApiMessage> fit = throttled != null && body instanceof ProduceRequestData produce
                ? throttled.await(produce, version)
                : null;
        AtomicBoolean isLast = new AtomicBoolean();
        RequestContext client = new RequestContext(
                text(header.clientId()),
                remote,
                BrokerProof.NONE,
                login.session().orElse(Session.ANONYMOUS));
        Call call = new Call(version, client, endpoint, () -> isLast.set(true), rights, login);
        CompletableFuture<? extends ApiMessage> answer = api.answer(body, call);
        Consumer<ApiMessage> count = throttle.count(api.key(), version, bytes.limit(), client);
        return new PendingAnswer(
                header.correlationId(),
                api.key().responseHeaderVersion(version),
                version,
                api.isAnswered(body),
                api.isLongPoll(),
                isLast::get,
                answer,
                fit == null ? count : fit.andThen(count),
                frame.memory());
    }

    private static RequestHeaderData header(Api<?> api, short version, ByteBuffer bytes) {
        try {
            return new RequestHeaderData(
                    new ByteBufferAccessor(bytes), api.key().requestHeaderVersion(version));
        } catch (RuntimeException e) { // whatever the generated code meets with
            throw malformed(api, version, e);
        }
    }

    @SuppressWarnings("unchecked") // an API names the class of its key
    private static <Q extends ApiMessage> Q body(Api<Q> api, short version, ByteBuffer bytes) {
        try {
            ApiMessage body = api.key().messageType.newRequest();
            body.read(
                    bytes.remaining() > LARGE ? new BoundedReadable(bytes, MOST_MEMORY) : new ByteBufferAccessor(bytes),
                    version);
            return (Q) body;
        } catch (BadRequestException e) {
            throw e;
        } catch (RuntimeException e) { // whatever the generated code meets with
            throw malformed(api, version, e);
        }
    }

    /** Only who asks for the versions is told that there are others. */
    private static PendingAnswer unsupported(Api<?> api, RequestHeaderData header, Frame frame) {
        if (!(api instanceof ApiVersionsApi versions)) {
            throw new BadRequestException(api.key() + " version " + header.requestApiVersion()
                    + " is not served: allowed are " + api.oldest() + " to " + api.newest());
        }
        return new PendingAnswer(
                header.correlationId(),
                (short) 0,
                (short) 0,
                true,
                false,
                () -> false,
                CompletableFuture.completedFuture(versions.unsupportedVersion()),
                _ -> {},
                frame.memory());
    }

    private static BadRequestException malformed(Api<?> api, short version, RuntimeException cause) {
        return new BadRequestException("a malformed " + api.key() + " request of version " + version + ": " + cause);
    }

    private static String text(@Nullable String clientId) {
        return clientId == null ? "" : clientId;
    }
}
