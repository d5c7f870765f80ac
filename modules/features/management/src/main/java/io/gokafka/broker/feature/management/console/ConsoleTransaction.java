package io.gokafka.broker.feature.management.console;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.record.Compression;
import io.gokafka.api.record.Header;
import io.gokafka.api.record.Record;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.record.RecordBatchBuilder;
import io.gokafka.api.record.RewrittenBatch;
import io.gokafka.api.request.Acks;
import io.gokafka.api.request.CommitOffsets;
import io.gokafka.api.request.CommittedOffset;
import io.gokafka.api.request.EndTransaction;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.FetchOffsets;
import io.gokafka.api.request.InitProducer;
import io.gokafka.api.request.Metadata;
import io.gokafka.api.request.Produce;
import io.gokafka.api.request.ProducerIdentity;
import io.gokafka.api.request.Request;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.Response;
import io.gokafka.api.request.TransactionRef;
import io.gokafka.common.time.Deadline;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One transaction with a console user's permissions. Beginning it fences the previous producer with its ID. Confined to one virtual thread.
 */
final class ConsoleTransaction implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(ConsoleTransaction.class.getName());
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Duration STEP_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration PAUSE = Duration.ofMillis(50);

    private final Call call;
    private final TransactionRef self;
    private final ProducerIdentity producer;
    private final Map<TopicPartition, Integer> sequences = new HashMap<>();
    private boolean needsAbort;

    ConsoleTransaction(Call call, String id) throws InterruptedException {
        this.call = call;
        this.self = new TransactionRef(id, true);
        InitProducer.Result begun =
                ask(call, new InitProducer(Optional.of(new InitProducer.Transactional(id, TIMEOUT, Optional.empty()))));
        this.producer = new ProducerIdentity(begun.producerId(), begun.producerEpoch());
    }

    /** A group's offsets, which are final if only producers with this ID commit them. */
    Map<TopicPartition, CommittedOffset> offsets(String group) throws InterruptedException {
        FetchOffsets.Result found = ask(call, new FetchOffsets(group, Optional.empty(), Optional.empty(), true));
        if (!found.unstable().isEmpty()) {
            throw new RequestException(
                    ErrorCode.UNAVAILABLE,
                    "another transaction is updating the offsets of group " + group + "; try again");
        }
        return found.offsets();
    }

    void send(Metadata.Topic topic, int partition, Record content, List<Header> headers) throws InterruptedException {
        RecordBatchBuilder builder = new RecordBatchBuilder(1024);
        builder.producer(
                producer.id(),
                producer.epoch(),
                sequences.merge(new TopicPartition(topic.name(), partition), 1, Integer::sum) - 1);
        builder.transactional();
        builder.append(call.backend().clock().millis(), content.key(), content.value(), headers);
        // The record may only have fit in its topic when compressed.
        RecordBatch batch = call.compute(() -> RewrittenBatch.compressedIfSmaller(builder.build(), Compression.GZIP));
        needsAbort = true;
        var _ = ask(
                call,
                new Produce(
                        topic.name(),
                        Optional.of(topic.id()),
                        partition,
                        Acks.ALL,
                        batch,
                        STEP_TIMEOUT,
                        Optional.of(self)));
    }

    void commitOffsets(String group, Map<TopicPartition, CommittedOffset> offsets) throws InterruptedException {
        needsAbort = true;
        ask(
                        call,
                        new CommitOffsets(
                                group,
                                Optional.empty(),
                                offsets,
                                Optional.of(new CommitOffsets.InTransaction(self, producer))))
                .failures()
                .values()
                .stream()
                .findFirst()
                .ifPresent(failure -> {
                    throw failure.toException();
                });
    }

    void commit() throws InterruptedException {
        var _ = ask(call, new EndTransaction(self.transactionalId(), producer, true, true));
        needsAbort = false;
    }

    /** Retries, because the coordinator may still be ending the previous transaction. */
    private static <R extends Response> R ask(Call call, Request<R> request) throws InterruptedException {
        Deadline deadline = Deadline.in(STEP_TIMEOUT);
        while (true) {
            try {
                return call.ask(request);
            } catch (RequestException e) {
                if (e.code() != ErrorCode.CONCURRENT_TRANSACTIONS || deadline.passed()) {
                    throw e;
                }
            }
            Thread.sleep(PAUSE);
        }
    }

    @Override
    public void close() {
        try {
            if (needsAbort) {
                var _ = call.ask(new EndTransaction(self.transactionalId(), producer, false, true));
            }
        } catch (RequestException e) {
            LOG.log(System.Logger.Level.DEBUG, "Leaving a console transaction to time out: {0}", e.getMessage());
        }
    }
}
