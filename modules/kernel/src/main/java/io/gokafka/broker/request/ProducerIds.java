package io.gokafka.broker.request;

import io.gokafka.api.request.InitProducer;
import io.gokafka.api.request.RequestContext;
import io.gokafka.broker.hosting.MissingFeature;
import io.gokafka.broker.metadata.ClusterMetadata;
import io.gokafka.broker.peer.MetadataLeader;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Gives producers their ids, from a block that this broker takes from the metadata at a time. What is left of it when the broker
 * stops is never given.
 *
 * <p>Threading: safe for use by several threads; while one takes a block, the others wait.
 */
public final class ProducerIds implements BlockingHandler<InitProducer, InitProducer.Result> {
    private static final InitProducer BLOCK = new InitProducer();

    private final ClusterMetadata metadata;
    private final MetadataLeader leader;
    private final ReentrantLock lock = new ReentrantLock();
    private long next;
    private long end;

    ProducerIds(ClusterMetadata metadata, MetadataLeader leader) {
        this.metadata = metadata;
        this.leader = leader;
    }

    /** Another broker asks for a block: the answer is its first id. Who cannot prove to be one gets a single id, and is told so. */
    @Override
    public InitProducer.Result answer(InitProducer request, RequestContext context) throws InterruptedException {
        if (request.transactional().isPresent()) {
            throw MissingFeature.ofRequest("InitProducer with a transactional id");
        }
        if (leader.isBroker(context)) {
            return takeBlock(context);
        }
        lock.lockInterruptibly();
        try {
            if (next == end) {
                InitProducer.Result block = takeBlock(RequestContext.LOCAL);
                next = block.producerId();
                end = next + (block.ids() == 0 ? ClusterMetadata.PRODUCER_IDS : block.ids());
            }
            return new InitProducer.Result(next++, (short) 0);
        } finally {
            lock.unlock();
        }
    }

    private InitProducer.Result takeBlock(RequestContext context) throws InterruptedException {
        return leader.apply(BLOCK, metadata::takeProducerIds, context);
    }
}
