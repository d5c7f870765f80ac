package io.gokafka.broker.request;

import io.gokafka.api.consensus.ConsensusException;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Produce;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.partition.HostedPartition;
import io.gokafka.broker.partition.Partition;
import io.gokafka.broker.state.FeatureLevel;
import io.gokafka.common.topic.KeyStamp;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/** Handles produce requests on the caller's thread, so that they reach the log in the order in which they were submitted. */
final class ProduceHandler implements Handler<Produce, Produce.Result> {
    private final TopicLookup lookup;
    private final BiConsumer<Produce, RequestContext> condition;
    private final Supplier<FeatureLevel> level;

    ProduceHandler(TopicLookup lookup, BiConsumer<Produce, RequestContext> condition, Supplier<FeatureLevel> level) {
        this.level = level;
        this.lookup = lookup;
        this.condition = condition;
    }

    @Override
    public CompletableFuture<Produce.Result> handle(Produce request, RequestContext context)
            throws InterruptedException {
        if (KeyStamp.isOn(request.batch())) {
            level.get().require(FeatureLevel.REMOVALS, "idempotency keys");
        }
        HostedPartition target = target(request, context);
        if (target instanceof Partition p && !p.config().checked().isEmpty()) {
            // This broker may have learned of the topic only after the client's permissions were checked.
            condition.accept(request, context);
        }
        return switch (target) {
            case Partition p
            when p.replica().isLeader() -> {
                Failures.checkBegun(p.replica());
                p.writer().noteSender(request.batch(), context);
                yield p.writer().produce(request.batch(), request.acks(), request.timeout(), request.transaction());
            }
            case Partition p ->
                CompletableFuture.failedFuture(
                        new ConsensusException.NotLeader(p.replica().role().leader()));
            default ->
                throw new RequestException(
                        ErrorCode.INTERNAL_TOPIC,
                        "topic '" + request.topic() + "' is internal: clients can read it but not write to it");
        };
    }

    private HostedPartition target(Produce request, RequestContext context) throws InterruptedException {
        if (request.topicId().isPresent()) {
            return lookup.opened(request.topicId().get(), request.partition());
        }
        if (lookup.isInternal(request.topic())) {
            throw new RequestException(
                    ErrorCode.INTERNAL_TOPIC,
                    "topic '" + request.topic() + "' is internal: clients can read it but not write to it");
        }
        lookup.topic(request.topic(), true, context, TopicCreation.TIMEOUT);
        return lookup.opened(request.topic(), request.partition());
    }
}
