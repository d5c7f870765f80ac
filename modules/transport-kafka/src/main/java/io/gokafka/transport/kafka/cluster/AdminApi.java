package io.gokafka.transport.kafka.cluster;

import io.gokafka.api.request.Requests;
import io.gokafka.transport.kafka.api.Api;
import io.gokafka.transport.kafka.api.Call;
import io.gokafka.transport.kafka.api.ConnectionEndException;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * An API of admin clients, which closes the connection while the broker starts or stops. Kafka's admin client then tries again, at another
 * broker if it can. Most error codes it would pass on to its caller, and Kafka Connect ends at the first one.
 *
 * @param api answers otherwise; it overrides none of the default methods
 */
public record AdminApi<Q extends ApiMessage>(Requests requests, Api<Q> api) implements Api<Q> {
    /** The outcome that closes the connection. */
    static <T> CompletableFuture<T> notOpen() {
        return CompletableFuture.failedFuture(new ConnectionEndException("the broker is starting up or shutting down"));
    }

    @Override
    public ApiKeys key() {
        return api.key();
    }

    @Override
    public short oldest() {
        return api.oldest();
    }

    @Override
    public short newest() {
        return api.newest();
    }

    @Override
    public CompletableFuture<? extends ApiMessage> answer(Q request, Call call) throws InterruptedException {
        return requests.isOpen() ? api.answer(request, call) : notOpen();
    }
}
