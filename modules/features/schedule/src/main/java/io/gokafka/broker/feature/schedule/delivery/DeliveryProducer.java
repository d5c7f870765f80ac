package io.gokafka.broker.feature.schedule.delivery;

import io.gokafka.api.BrokerId;
import io.gokafka.api.record.Record;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.record.RecordBatchBuilder;
import io.gokafka.api.request.Acks;
import io.gokafka.api.request.EndTransaction;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.FindTransactionCoordinator;
import io.gokafka.api.request.InitProducer;
import io.gokafka.api.request.Produce;
import io.gokafka.api.request.ProducerIdentity;
import io.gokafka.api.request.Request;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.Response;
import io.gokafka.api.request.TransactionRef;
import io.gokafka.broker.feature.schedule.topic.Target;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.partition.replica.ReplicaAccess;
import io.gokafka.broker.request.ClusterCaller;
import io.gokafka.broker.request.Kernel;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;

/**
 * The transactional producer of one partition's leader. Each transaction has its own epoch (KIP-890).
 *
 * <p>Requests are retried through a leader change, which is cheaper than aborting the delivery and starting over.
 *
 * <p>Threading: single-threaded; blocks. Errors: {@link RequestException}, after which the caller aborts.
 */
final class DeliveryProducer {
    private static final Duration TRANSACTION_TIMEOUT = Duration.ofSeconds(60);
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration RETRY_TIMEOUT = Duration.ofSeconds(20);
    private static final Duration RETRY_PAUSE = Duration.ofMillis(25);

    /** Fits the default fetch size of consumers. */
    private static final int BATCH_BYTES = 512 << 10;

    private static final Set<ErrorCode> RETRIED = Set.of(
            ErrorCode.NOT_LEADER,
            ErrorCode.NO_LEADER,
            ErrorCode.NOT_COORDINATOR,
            ErrorCode.UNAVAILABLE,
            ErrorCode.TIMEOUT,
            ErrorCode.INDETERMINATE,
            ErrorCode.OVERLOADED,
            ErrorCode.CONCURRENT_TRANSACTIONS,
            ErrorCode.NOT_ENOUGH_REPLICAS_AFTER_APPEND);

    private final Kernel kernel;
    private final ClusterCaller caller;
    private final ReplicaAccess replica;
    private final String id;
    private Duration timeout = TRANSACTION_TIMEOUT;
    private Optional<ProducerIdentity> identity = Optional.empty();

    DeliveryProducer(Kernel kernel, ReplicaAccess replica, ClusterImage.PartitionKey partition) {
        this.kernel = kernel;
        this.caller = kernel.caller();
        this.replica = replica;
        this.id = "gokafka-schedules-" + partition.topic() + "-" + partition.partition();
    }

    /**
     * The identity for the next transaction. The first call, and the first after a failure, abort any open transaction of an earlier
     * leader.
     */
    ProducerIdentity identity() throws InterruptedException {
        while (identity.isEmpty()) {
            try {
                identity = Optional.of(ClusterCaller.retry(
                        RETRY_TIMEOUT, RETRY_PAUSE, Set.of(ErrorCode.CONCURRENT_TRANSACTIONS), _ -> initialize()));
            } catch (RequestException e) {
                if (e.code() != ErrorCode.INVALID_TRANSACTION_TIMEOUT || timeout.toSeconds() == 0) {
                    throw e;
                }
                timeout = timeout.dividedBy(2); // the coordinator has a lower transaction-max-timeout
            }
        }
        return identity.get();
    }

    /** Confirms leadership first, so that a deposed leader does not fence its successor. */
    private ProducerIdentity initialize() throws InterruptedException {
        var _ = caller.await(replica.readBarrier(), REQUEST_TIMEOUT);
        InitProducer.Result granted = askCoordinator(
                new InitProducer(Optional.of(new InitProducer.Transactional(id, timeout, Optional.empty()))));
        return new ProducerIdentity(granted.producerId(), granted.producerEpoch());
    }

    /** Appends all of the transaction's records for the target, to all partitions in parallel. */
    void send(Target target, List<Record> records) throws InterruptedException {
        Map<Integer, List<Record>> byPartition =
                records.stream().collect(Collectors.groupingBy(target::partitionOf, TreeMap::new, Collectors.toList()));
        AtomicReference<RuntimeException> failure =
                new AtomicReference<>(new RequestException(ErrorCode.UNAVAILABLE, "the delivery was interrupted"));
        AtomicInteger sent = new AtomicInteger();
        ClusterCaller.forEach(byPartition.entrySet(), part -> {
            try {
                var _ = send(target.topic(), part.getKey(), target.config().maxBatchBytes(), part.getValue());
                sent.incrementAndGet();
            } catch (RuntimeException e) {
                failure.set(e);
            }
        });
        if (sent.get() < byPartition.size()) {
            throw Objects.requireNonNull(failure.get());
        }
    }

    /** Appends all of the transaction's records for one partition. Returns the offset after the last. */
    long send(ClusterImage.Topic topic, int partition, int maxBatchBytes, List<Record> records)
            throws InterruptedException {
        long end = 0;
        int sequence = 0;
        while (sequence < records.size()) {
            RecordBatch batch = batchFrom(sequence, records, maxBatchBytes);
            end = retry(_ -> produce(topic, partition, batch)).baseOffset() + batch.recordCount();
            sequence += batch.recordCount();
        }
        return end;
    }

    void commit() throws InterruptedException {
        end(true);
    }

    /** If the abort fails, the next {@link #identity} or the transaction timeout aborts instead. */
    void abort() throws InterruptedException {
        end(false);
    }

    private void end(boolean commits) throws InterruptedException {
        EndTransaction request = new EndTransaction(id, identity.orElseThrow(), commits, true);
        identity = Optional.empty();
        identity = Optional.of(retry(_ -> askCoordinator(request)).producer());
    }

    /** The records get a new timestamp, because the target's retention could delete an old one immediately. */
    private RecordBatch batchFrom(int sequence, List<Record> records, int maxBytes) {
        ProducerIdentity producer = identity.orElseThrow();
        RecordBatchBuilder batch = new RecordBatchBuilder(1024)
                .producer(producer.id(), producer.epoch(), sequence)
                .transactional();
        long now = kernel.clock().millis();
        for (Record record : records.subList(sequence, records.size())) {
            if (batch.count() > 0
                    && batch.sizeInBytes() + RecordBatchBuilder.sizeOf(record.key(), record.value(), record.headers())
                            > Math.min(maxBytes, BATCH_BYTES)) {
                break;
            }
            batch.append(now, record.key(), record.value(), record.headers());
        }
        return batch.build();
    }

    /** Each attempt sends a copy, because a local leader keeps and modifies the bytes. */
    private Produce.Result produce(ClusterImage.Topic topic, int partition, RecordBatch batch)
            throws InterruptedException {
        RecordBatch copy = RecordBatch.at(
                ByteBuffer.allocate(batch.sizeInBytes()).put(batch.buffer()).flip());
        BrokerId leader = kernel.directory().leader(topic.name(), partition).orElse(kernel.self());
        return caller.askWhileReachable(
                leader,
                new Produce(
                        topic.name(),
                        Optional.of(topic.id()),
                        partition,
                        Acks.ALL,
                        copy,
                        REQUEST_TIMEOUT,
                        Optional.of(new TransactionRef(id, true))),
                REQUEST_TIMEOUT.multipliedBy(2));
    }

    private <R extends Response> R askCoordinator(Request<R> request) throws InterruptedException {
        BrokerId coordinator = caller.ask(kernel.self(), new FindTransactionCoordinator(id), RETRY_TIMEOUT)
                .coordinator()
                .id();
        return caller.askWhileReachable(coordinator, request, REQUEST_TIMEOUT);
    }

    private static <T> T retry(ClusterCaller.Attempt<T> attempt) throws InterruptedException {
        return ClusterCaller.retry(RETRY_TIMEOUT, RETRY_PAUSE, RETRIED, attempt);
    }
}
