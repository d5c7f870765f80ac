package io.gokafka.client;

import io.gokafka.api.TopicNames;
import io.gokafka.api.TopicPartition;
import io.gokafka.api.record.Header;
import io.gokafka.api.record.RecordBatchBuilder;
import io.gokafka.api.request.CommitOffsets;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.TransactionRef;
import io.gokafka.client.cluster.Backoff;
import io.gokafka.client.cluster.Blocking;
import io.gokafka.client.cluster.Caller;
import io.gokafka.client.cluster.Cluster;
import io.gokafka.client.cluster.TopicView;
import io.gokafka.common.time.Deadline;
import io.gokafka.common.topic.Murmur2;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The producer implementation. It picks a record's partition, reserves memory for it, and adds it to the partition's queue. */
final class BatchingProducer implements Producer {
    /** The memory that a record uses beyond its bytes, for its future and the future's result. */
    private static final int RECORD_OVERHEAD = 64;

    /** Batches settle at their deadline, or as soon as the attempt in progress then has ended. */
    private static final Duration SETTLE_GRACE = Duration.ofSeconds(10);

    private static final Duration ID_TIMEOUT = Duration.ofSeconds(2);

    private final ProducerConfig config;
    private final Cluster cluster;
    private final Caller caller;
    private final Consumer<BatchingProducer> onClose;
    private final ProducerBuffer budget;
    private final PartitionSender.Shared shared;
    private final Map<String, TopicQueues> topics = new ConcurrentHashMap<>();
    private volatile boolean closed;

    /** Creates a producer that calls {@code onClose} once it is closed. */
    BatchingProducer(
            ProducerConfig config,
            ClientConfig client,
            Cluster cluster,
            Caller caller,
            Consumer<BatchingProducer> onClose) {
        this(config, client, cluster, caller, new ProducerIds(caller, ID_TIMEOUT), Optional.empty(), onClose);
    }

    /** Creates a producer for one transaction's records. The caller ends the transaction after closing it. */
    static BatchingProducer within(
            CommitOffsets.InTransaction transaction,
            ProducerConfig config,
            ClientConfig client,
            Cluster cluster,
            Caller caller) {
        return new BatchingProducer(
                config,
                client,
                cluster,
                caller,
                ProducerIds.of(caller, transaction.producer()),
                Optional.of(transaction.transaction()),
                _ -> {});
    }

    private BatchingProducer(
            ProducerConfig config,
            ClientConfig client,
            Cluster cluster,
            Caller caller,
            ProducerIds ids,
            Optional<TransactionRef> transaction,
            Consumer<BatchingProducer> onClose) {
        this.config = config;
        this.cluster = cluster;
        this.caller = caller;
        this.onClose = onClose;
        this.budget = new ProducerBuffer(config.bufferMemory(), this::sendNow);
        Backoff backoff = new Backoff(client.minBackoff(), client.maxBackoff(), new SplittableRandom());
        this.shared =
                new PartitionSender.Shared(config, client.requestTimeout(), cluster, ids, budget, backoff, transaction);
    }

    @Override
    public CompletableFuture<RecordMetadata> send(ProducerRecord record) {
        if (closed) {
            throw new IllegalStateException("the producer is closed");
        }
        Deadline deadline = Deadline.in(config.deliveryTimeout());
        try {
            checkSize(record);
            TopicQueues queues = queues(record.topic());
            int size = RecordBatchBuilder.sizeOf(record.key(), record.value(), record.headers());
            TopicView topic = topic(record.topic());
            PartitionQueue queue = queues.queue(partition(record, size, queues, topic));
            return enqueue(queue, record, size, Math.min(config.batchSize(), topic.maxBatchBytes()), deadline);
        } catch (RequestException | OperationTimeoutException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    @Override
    public void flush() {
        Deadline deadline = Deadline.in(config.deliveryTimeout().plus(SETTLE_GRACE));
        List<ProducerBatch> last = allQueues()
                .map(PartitionQueue::sendNow)
                .flatMap(Optional::stream)
                .toList();
        if (allQueues().noneMatch(PartitionQueue::isSender)) { // in a callback, waiting would deadlock
            last.forEach(batch -> await(batch, deadline));
        }
    }

    @Override
    public void close() {
        if (closed) {
            return;
        }
        closed = true;
        allQueues().forEach(PartitionQueue::close);
        try {
            flush();
        } finally {
            onClose.accept(this);
        }
    }

    /** Closes without sending the remaining records, whose futures fail. */
    void abandon(RuntimeException why) {
        closed = true;
        allQueues().flatMap(queue -> queue.abort().stream()).forEach(batch -> batch.fail(why));
        onClose.accept(this);
    }

    private CompletableFuture<RecordMetadata> enqueue(
            PartitionQueue queue, ProducerRecord record, int size, int batchLimit, Deadline deadline) {
        int charge = budget.charge(size + RECORD_OVERHEAD);
        budget.take(charge, deadline);
        long timestamp = record.timestamp().orElseGet(System::currentTimeMillis);
        try {
            return queue.append(record, timestamp, size, charge, batchLimit, deadline);
        } catch (RuntimeException e) {
            budget.release(charge);
            throw e;
        }
    }

    private void checkSize(ProducerRecord record) {
        long size = (long) length(record.key()) + length(record.value());
        for (Header header : record.headers()) {
            size += header.key().length() + length(header.value());
        }
        if (size > config.maxRecordBytes()) {
            throw new RequestException(
                    ErrorCode.RECORD_TOO_LARGE,
                    "record of " + size + " bytes exceeds the producer's limit of " + config.maxRecordBytes());
        }
    }

    private static int length(byte @Nullable [] bytes) {
        return bytes == null ? 0 : bytes.length;
    }

    private int partition(ProducerRecord record, int size, TopicQueues queues, TopicView topic) {
        if (record.partition().isPresent()) {
            return checked(topic, record.partition().getAsInt());
        }
        byte[] key = record.key();
        return key == null ? queues.sticky().next(topic, size) : Murmur2.partition(key, topic.partitions());
    }

    private int checked(TopicView topic, int partition) {
        if (partition < topic.partitions()) {
            return partition;
        }
        int now = caller.topic(topic.name(), false).partitions().size(); // the topic may have gained partitions
        if (partition < now) {
            return partition;
        }
        throw new RequestException(
                ErrorCode.UNKNOWN_PARTITION,
                "partition " + partition + " does not exist; topic '" + topic.name() + "' has "
                        + (now == 1 ? "only partition 0" : "partitions 0 to " + (now - 1)));
    }

    private TopicView topic(String name) {
        return cluster.known(name).orElseGet(() -> {
            TopicNames.problem(name).ifPresent(problem -> {
                throw new RequestException(ErrorCode.INVALID_TOPIC, problem);
            });
            caller.topic(name, true);
            return cluster.known(name)
                    .orElseThrow(() ->
                            new RequestException(ErrorCode.UNKNOWN_TOPIC, "topic '" + name + "' no longer exists"));
        });
    }

    private TopicQueues queues(String topic) {
        TopicQueues queues = topics.get(topic);
        return queues != null
                ? queues
                : topics.computeIfAbsent(
                        topic,
                        name -> new TopicQueues(
                                name, new StickyPartition(new SplittableRandom(), config.batchSize()), this::start));
    }

    private PartitionQueue start(TopicPartition partition) {
        PartitionQueue queue = new PartitionQueue(config);
        if (closed) {
            queue.close();
        }
        Thread.ofVirtual().name("gokafka-producer-" + partition).start(new PartitionSender(partition, queue, shared));
        return queue;
    }

    private void sendNow() {
        allQueues().forEach(PartitionQueue::sendNow);
    }

    private Stream<PartitionQueue> allQueues() {
        return topics.values().stream().flatMap(queues -> queues.all().stream());
    }

    private static void await(ProducerBatch batch, Deadline deadline) {
        try {
            if (!batch.settled().await(Math.max(0, deadline.remainingNanos()), TimeUnit.NANOSECONDS)) {
                throw new OperationTimeoutException(
                        "records were still in flight after the delivery timeout expired", null);
            }
        } catch (InterruptedException e) {
            throw Blocking.interrupted("in-flight records");
        }
    }
}
