package io.gokafka.simulation.kafka;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.ProducerIdentity;
import io.gokafka.simulation.check.ClientHistory;
import io.gokafka.simulation.runtime.Story;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Writes bursts of batches to one partition with an idempotent producer. No fault may give this producer an error that it does not retry. */
public final class IdempotentWriter extends Application {
    private static final Duration DELIVERY_TIMEOUT = Duration.ofMinutes(5);

    private final TopicPartition partition;
    private final Session session;
    private final int maxBatchRecords;
    private @Nullable ProducerIdentity producer;
    private @Nullable Pipeline pipeline;

    /** One that has no producer id yet. */
    public IdempotentWriter(
            String name, Library library, Dialer dialer, ClientHistory history, TopicPartition partition) {
        this(name, library, dialer, history, partition, 2);
    }

    /** The same with batches of up to so many records. */
    public IdempotentWriter(
            String name,
            Library library,
            Dialer dialer,
            ClientHistory history,
            TopicPartition partition,
            int maxBatchRecords) {
        super(name, library, dialer, history);
        this.maxBatchRecords = maxBatchRecords;
        this.partition = partition;
        session = new Session(library, dialer);
    }

    @Override
    public boolean step() throws InterruptedException {
        Pipeline batches = pipeline != null ? pipeline : withNextEpoch();
        for (int i = chance.below(6); i >= 0; i--) {
            batches.add(Stream.generate(() -> history.write(name, partition))
                    .limit(1 + chance.below(maxBatchRecords))
                    .toList());
        }
        try {
            batches.flush(System.nanoTime() + DELIVERY_TIMEOUT.toNanos());
            return true;
        } catch (Failed failed) {
            if (failed.error().isPresent()) {
                throw session.givesUp(failed.api(), failed.error().get());
            }
            Story.tell(() -> "gives its batches up, and raises its epoch");
            pipeline = null;
            return false;
        }
    }

    /** Both libraries raise the epoch of an idempotent producer without asking a broker. */
    private Pipeline withNextEpoch() throws InterruptedException {
        producer = producer == null
                ? askForId(session, partition)
                : new ProducerIdentity(producer.id(), (short) (producer.epoch() + 1));
        pipeline = new Pipeline(session, partition, producer, Optional.empty());
        return pipeline;
    }

    static ProducerIdentity askForId(Session session, TopicPartition partition) throws InterruptedException {
        InitProducerIdResponseData answer = session.insist(
                        new Destination.Leader(partition),
                        new InitProducerIdRequestData().setTransactionalId(null),
                        InitProducerIdResponseData.class,
                        InitProducerIdResponseData::errorCode,
                        Session.FOR_EVER)
                .orElseThrow();
        if (answer.errorCode() != Errors.NONE.code()) {
            throw session.givesUp(ApiKeys.INIT_PRODUCER_ID, Errors.forCode(answer.errorCode()));
        }
        return new ProducerIdentity(answer.producerId(), answer.producerEpoch());
    }
}
