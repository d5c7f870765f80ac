package io.gokafka.client;

import io.gokafka.api.request.CommitOffsets;
import io.gokafka.client.cluster.Caller;
import io.gokafka.client.cluster.Cluster;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The transactional producer implementation, which runs one transaction at a time. */
final class DefaultTransactionalProducer implements TransactionalProducer {
    private final String name;
    private final ProducerConfig producerConfig;
    private final ClientConfig client;
    private final Cluster cluster;
    private final Caller caller;
    private final java.util.function.Consumer<DefaultTransactionalProducer> onClose;
    private final TransactionIdentity identity;
    private @Nullable OpenTransaction last;
    private boolean closed;

    /** Creates a producer that fences its earlier instances, and calls {@code onClose} once it is closed. */
    DefaultTransactionalProducer(
            TransactionConfig config,
            ClientConfig client,
            Cluster cluster,
            Caller caller,
            java.util.function.Consumer<DefaultTransactionalProducer> onClose) {
        this.name = config.transactionalId();
        Duration delivery = config.producer().deliveryTimeout();
        Duration deliveryTimeout = delivery.compareTo(config.timeout()) < 0 ? delivery : config.timeout();
        this.producerConfig = config.producer().withDeliveryTimeout(deliveryTimeout);
        this.client = client;
        this.cluster = cluster;
        this.caller = caller;
        this.onClose = onClose;
        this.identity = new TransactionIdentity(config, caller);
        identity.next();
    }

    @Override
    public Transaction begin() {
        return begin(Optional.empty());
    }

    @Override
    public Transaction begin(Consumer consumer) {
        if (!(consumer instanceof DefaultConsumer own)) {
            throw new IllegalArgumentException(
                    "the consumer was not created by a GokafkaClient: begin the transaction without it, and pass its offsets to Transaction.commitOffsets");
        }
        TransactionInput read = own.inTransaction();
        try {
            return begin(Optional.of(read));
        } catch (RuntimeException e) {
            read.aborted(); // the last poll's records have not been processed
            throw e;
        }
    }

    private Transaction begin(Optional<TransactionInput> read) {
        if (closed) {
            throw new IllegalStateException("the producer is closed");
        }
        if (last != null && !last.hasEnded()) {
            throw new IllegalStateException(
                    "the previous transaction of producer '" + name + "' is still open: commit, abort or close it");
        }
        CommitOffsets.InTransaction self = identity.next();
        BatchingProducer sender = BatchingProducer.within(self, producerConfig, client, cluster, caller);
        last = new OpenTransaction(self, identity, sender, caller, read);
        return last;
    }

    @Override
    public void close() {
        if (closed) {
            return;
        }
        closed = true;
        try {
            if (last != null) {
                last.close();
            }
        } finally {
            onClose.accept(this);
        }
    }
}
