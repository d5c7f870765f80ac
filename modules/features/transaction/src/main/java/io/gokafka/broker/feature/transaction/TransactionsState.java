package io.gokafka.broker.feature.transaction;

import io.gokafka.api.record.Record;
import io.gokafka.api.request.TransactionState;
import io.gokafka.broker.codec.ByteReader;
import io.gokafka.broker.codec.ByteWriter;
import io.gokafka.broker.coordinator.BudgetedState;
import io.gokafka.broker.coordinator.StateBudget;
import io.gokafka.broker.state.ReplicatedState;
import io.gokafka.broker.state.StateRecord;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The transactional producers in one partition of {@code __transaction_state}.
 *
 * <p>A snapshot holds what a compacted log would: a version (1), a record count, and each record's length-prefixed key and value. {@code
 * ProducerCodec} describes the records.
 *
 * <p>Threading: single-threaded, like every {@link ReplicatedState}. The methods return views, which must stay on that thread.
 */
public final class TransactionsState implements BudgetedState {
    /** The internal topic that holds this state. */
    public static final String TOPIC = "__transaction_state";

    private static final int IMAGE_VERSION = 1;

    /** A producer's heap size, excluding its ID and partitions. */
    private static final int PRODUCER_BYTES = 190;

    /** The heap size of one partition in a transaction. */
    private static final int PARTITION_BYTES = 130;

    private final StateBudget.Share memory;
    private final Map<String, TransactionalProducer> producers = new HashMap<>();

    /** The producers whose transaction is open or ending. */
    private final Map<String, TransactionalProducer> open = new HashMap<>();

    private long commits;

    /** An empty state without a memory limit. */
    public TransactionsState() {
        this(StateBudget.unbounded());
    }

    TransactionsState(StateBudget budget) {
        this.memory = budget.share();
    }

    @Override
    public StateBudget.Share memory() {
        return memory;
    }

    /** The heap growth from storing a producer, in bytes. */
    long growthBy(TransactionalProducer changed) {
        return bytesOf(changed) - bytesOf(producers.get(changed.transactionalId()));
    }

    private static long bytesOf(@Nullable TransactionalProducer producer) {
        return producer == null
                ? 0
                : PRODUCER_BYTES
                        + 2L * producer.transactionalId().length()
                        + (long) PARTITION_BYTES * producer.partitions().size();
    }

    /** {@inheritDoc} Throws {@link IllegalStateException} if the record is unreadable. */
    @Override
    public void replay(Record record) {
        byte[] key = record.key();
        if (key == null) {
            throw new IllegalStateException("the record at offset " + record.offset() + " has no key");
        }
        try {
            apply(key, record.value());
        } catch (RuntimeException e) {
            throw new IllegalStateException("cannot read the transaction record at offset " + record.offset(), e);
        }
    }

    @Override
    public byte[] image() {
        ByteWriter image = new ByteWriter().number(IMAGE_VERSION).number(producers.size());
        for (TransactionalProducer producer : producers.values()) {
            StateRecord bytes = ProducerCodec.encode(producer);
            byte[] value = bytes.value();
            if (value != null) {
                image.bytes(bytes.key()).bytes(value);
            }
        }
        return image.toBytes();
    }

    /** {@inheritDoc} Throws {@link IllegalStateException} if the snapshot is unreadable. */
    @Override
    public void restore(byte[] image) {
        memory.clear();
        producers.clear();
        open.clear();
        commits++;
        if (image.length == 0) {
            return;
        }
        try {
            ByteReader from = new ByteReader(image);
            long version = from.number();
            if (version != IMAGE_VERSION) {
                throw new IllegalArgumentException("unknown snapshot version: " + version);
            }
            for (int left = from.length(); left > 0; left--) {
                apply(from.bytes(), from.bytes());
            }
            from.end();
        } catch (RuntimeException e) {
            throw new IllegalStateException("cannot read the transaction state snapshot", e);
        }
    }

    /** The producer with a transactional ID. */
    public Optional<TransactionalProducer> producer(String transactionalId) {
        return Optional.ofNullable(producers.get(transactionalId));
    }

    /** All producers. */
    public Collection<TransactionalProducer> producers() {
        return Collections.unmodifiableCollection(producers.values());
    }

    /** The producers whose transaction is open or ending. */
    public Collection<TransactionalProducer> open() {
        return Collections.unmodifiableCollection(open.values());
    }

    /** The number of commit decisions that this instance has replayed. Not part of the snapshot. */
    long commits() {
        return commits;
    }

    private void apply(byte[] key, byte @Nullable [] value) {
        String id = ProducerCodec.id(key);
        if (value == null) {
            memory.add(id, -bytesOf(producers.remove(id)));
            open.remove(id);
            return;
        }
        // The map keeps its original key, so the new value shares that string.
        TransactionalProducer producer = ProducerCodec.decode(
                producer(id).map(TransactionalProducer::transactionalId).orElse(id), value);
        memory.add(id, growthBy(producer));
        producers.put(id, producer);
        if (producer.state() == TransactionState.COMMITTING) {
            commits++;
        }
        if (producer.isOpen()) {
            open.put(id, producer);
        } else {
            open.remove(id);
        }
    }
}
