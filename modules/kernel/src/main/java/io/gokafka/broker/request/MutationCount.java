package io.gokafka.broker.request;

import io.gokafka.api.access.Quotas;
import io.gokafka.api.request.CreatePartitions;
import io.gokafka.api.request.CreateTopic;
import io.gokafka.api.request.DeleteTopic;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Request;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.Response;
import io.gokafka.api.security.QuotaType;
import io.gokafka.broker.config.TopicKeys;
import io.gokafka.broker.metadata.ClusterImage;
import java.util.function.Supplier;

/**
 * Counts the partitions that clients create and delete, for {@code controller_mutation_rate} (KIP-599). The transports do the throttling.
 *
 * <p>A request is counted before its handler returns, so a transport that submits a request's topics one by one sees the cost of each.
 *
 * <p>Threading: thread-safe.
 */
record MutationCount(Quotas quotas, Supplier<ClusterImage> image, int defaultPartitions) {
    private static final QuotaType TYPE = QuotaType.CONTROLLER_MUTATION_RATE;

    /** An automatic topic creation. */
    interface Creation {
        void run() throws InterruptedException;
    }

    static MutationCount of(KernelServices kernel) {
        return new MutationCount(
                kernel.security().quotas(),
                kernel.metadata()::image,
                kernel.metadata().defaultPartitions());
    }

    /** A request that fails costs nothing. */
    <Q extends Request<R>, R extends Response> Handler<Q, R> counting(BlockingHandler<Q, R> handler) {
        return (request, client) -> {
            int partitions = Math.clamp(partitionsOf(request), 0, TopicKeys.MAX_PARTITIONS);
            quotas.use(client, TYPE, partitions);
            BlockingHandler<Q, R> refunding = (_, _) -> {
                try {
                    return handler.answer(request, client);
                } catch (RequestException e) {
                    throw refunded(client, partitions, e);
                }
            };
            return refunding.handle(request, client);
        };
    }

    /** Transports cannot know that a request will create a topic, so a client over its quota is rejected here, with a retriable error. */
    void countAutomatic(RequestContext client, Creation creation) throws InterruptedException {
        int millis = quotas.reserve(client, TYPE, defaultPartitions, 0);
        if (millis > 0) {
            throw new RequestException(
                    ErrorCode.OVERLOADED,
                    "the topic does not exist, and the client has exceeded its " + TYPE.key() + "; try again in "
                            + millis + " ms");
        }
        try {
            creation.run();
        } catch (RequestException e) {
            throw refunded(client, defaultPartitions, e);
        }
    }

    /** After a timeout, the change may still have been applied. */
    private RequestException refunded(RequestContext client, int partitions, RequestException failure) {
        if (failure.code() != ErrorCode.TIMEOUT && failure.code() != ErrorCode.INDETERMINATE) {
            quotas.use(client, TYPE, -partitions);
        }
        return failure;
    }

    private long partitionsOf(Request<?> request) {
        return switch (request) {
            case CreateTopic r
            when !r.validateOnly() && present(r.name()) == 0 -> {
                int named = Math.max(r.partitions(), r.assignments().size());
                yield named == 0 ? defaultPartitions : named;
            }
            case CreatePartitions r when !r.validateOnly() -> (long) r.total() - present(r.topic());
            case DeleteTopic r -> present(r.name());
            default -> 0;
        };
    }

    private int present(String topic) {
        return image.get().topic(topic).map(ClusterImage.Topic::partitionCount).orElse(0);
    }
}
