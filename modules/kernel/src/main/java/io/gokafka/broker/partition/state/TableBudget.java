package io.gokafka.broker.partition.state;

import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.security.ResourceType;
import io.gokafka.broker.limit.FairShare;
import io.gokafka.broker.limit.FairShares;
import io.gokafka.broker.limit.Holdings;
import io.gokafka.broker.limit.StateLimit;
import io.gokafka.common.topic.KeyStamp;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Bounds the tables that all partitions of a broker keep in memory: aborted transactions, idempotent producers and idempotency keys. Every replica counts. A
 * follower must accept its leader's entries, so only leaders reject batches that would grow a table.
 *
 * <p>Threading: safe for use by several threads.
 */
public final class TableBudget {
    private static final int ABORTED_BYTES = 32;

    /** The snapshots of all partitions together may take an eighth of the heap. */
    private static final int HEAP_FOR_AN_ABORTED = 8 * ABORTED_BYTES;

    /** A producer takes 190 to 370 bytes, depending on its number of recent batches. */
    private static final int PRODUCER_BYTES = 250;

    private static final int HEAP_FOR_A_PRODUCER = 1_000;

    /** A key takes 32 to 64 bytes, depending on how full its table is. */
    private static final int KEY_BYTES = 48;

    private static final int HEAP_FOR_A_KEY = 8 * KEY_BYTES;

    /**
     * A partition holding more than {@code 1 / LARGE_PART} of the broker's limit on aborted transactions is the first to reject new ones.
     */
    private static final int LARGE_PART = 256;

    private static final StateLimit.Kind ABORTED = new StateLimit.Kind(
            "aborted-transactions",
            "transactions",
            "Aborted transactions count until their records are deleted or compacted. Fix the application that"
                    + " aborts them, or reduce the retention of its topics.");

    private final long maxAborted;

    private final FairShare fair;
    private final Holdings aborted = new Holdings();
    private final ProducerBudget producers;
    private final KeyBudget keys;
    private final StateLimit abortedLimit;

    TableBudget(long maxAborted, long maxProducers, FairShare fair) {
        this(maxAborted, maxProducers, Long.MAX_VALUE / HEAP_FOR_A_KEY, fair);
    }

    TableBudget(long maxAborted, long maxProducers, long maxKeys, FairShare fair) {
        this.keys = new KeyBudget(maxKeys, fair);
        this.fair = fair;
        this.maxAborted = maxAborted;
        this.producers = new ProducerBudget(maxProducers, fair);
        this.abortedLimit = new StateLimit(
                ABORTED, () -> (double) aborted.total() / usualAborted(), () -> fair.describeLargest(aborted));
    }

    /** The last quarter of the limit is a reserve for small partitions and small teams. */
    private long usualAborted() {
        return maxAborted - maxAborted / 4;
    }

    /** The budget for a heap of this many bytes. */
    public static TableBudget ofHeap(long bytes, FairShares shares) {
        TableBudget budget = new TableBudget(
                bytes / HEAP_FOR_AN_ABORTED,
                bytes / HEAP_FOR_A_PRODUCER,
                bytes / HEAP_FOR_A_KEY,
                shares.of(ResourceType.TOPIC).elastic());
        shares.countHeap(() -> budget.aborted.total() * ABORTED_BYTES
                + budget.producers.count() * PRODUCER_BYTES
                + budget.keys.count() * KEY_BYTES);
        return budget;
    }

    /** A budget without a limit for the broker. Each partition's own limits still hold. */
    public static TableBudget unbounded() {
        return new TableBudget(
                Long.MAX_VALUE / HEAP_FOR_AN_ABORTED, Long.MAX_VALUE / HEAP_FOR_A_PRODUCER, FairShare.NONE);
    }

    /** The limits, for the broker's status and metrics. */
    public List<StateLimit> limits() {
        return List.of(producers.limit(), abortedLimit, keys.limit());
    }

    public ProducerBudget producers() {
        return producers;
    }

    /** Notes the client of a batch that may add to a table; cheap for other batches. */
    public void noteSender(RecordBatch batch, RequestContext client) {
        if (KeyStamp.isOn(batch)) {
            keys.limit().askedBy(client);
        } else if (batch.producerId() != RecordBatch.NO_PRODUCER_ID && !ProducerTable.isOfEstablishedProducer(batch)) {
            producers.limit().askedBy(client);
        }
        if (batch.isTransactional() && batch.baseSequence() == 0) {
            abortedLimit.askedBy(client);
        }
    }

    /** Creates an empty share for one partition of a topic. */
    public Share share(String topic) {
        return new Share(topic);
    }

    /** One partition's use of the budget. */
    public final class Share implements AutoCloseable {
        private final String topic;
        private volatile int ownAborted;
        private volatile int ownKeys;
        private @Nullable ProducerTable ownProducers;
        private boolean isClosed;

        private Share(String topic) {
            this.topic = topic;
        }

        /** Notes how many aborted transactions the partition has. */
        synchronized void setAborted(int count) {
            if (!isClosed && count != ownAborted) {
                aborted.add(topic, (long) count - ownAborted);
                ownAborted = count;
            }
        }

        /** Notes how many idempotency keys the partition has. */
        synchronized void setKeys(int count) {
            if (!isClosed && count != ownKeys) {
                keys.add(topic, count - ownKeys);
                ownKeys = count;
            }
        }

        /** See {@link KeyBudget#admit}. */
        void admitKey(String partition) {
            keys.admit(topic, partition, ownKeys);
        }

        /** See {@link KeyBudget#hasMemory}. */
        boolean hasMemoryForKey(int held) {
            return keys.hasMemory(held);
        }

        /** Counts this table instead of the partition's earlier table. */
        synchronized void setProducers(@Nullable ProducerTable table) {
            if (ownProducers != null) {
                producers.remove(ownProducers);
            }
            ownProducers = isClosed ? null : table;
            if (ownProducers != null) {
                producers.add(ownProducers, topic);
            }
        }

        /** The budget that the producers of all partitions share. */
        public ProducerBudget producers() {
            return producers;
        }

        /** See {@link ProducerBudget#admits}. */
        boolean hasRoomForProducer(RecordBatch batch, ProducerTable table) {
            return producers.admits(batch, table, topic);
        }

        /** Whether a transaction may begin. Any transaction may add an aborted transaction to the table. */
        public boolean hasRoomForTransaction() {
            boolean isLarge = ownAborted > maxAborted / LARGE_PART;
            boolean fitsBroker = aborted.total() < (isLarge ? usualAborted() : maxAborted);
            return ownAborted < TransactionTable.MAX_ABORTED
                    && (fitsBroker
                            || fair.check(topic, 1, usualAborted(), aborted).isEmpty());
        }

        /** Whether the partition should shed its aborted transactions soon, because half of its own limit or the broker's is used. */
        public boolean isShortOfRoomForAborted() {
            return ownAborted >= TransactionTable.MAX_ABORTED / 2
                    || (ownAborted > 0 && aborted.total() >= maxAborted / 2);
        }

        /** The error for a partition that has no room for another transaction. */
        public RequestException refuseTransaction(String partition) {
            return abortedLimit.refusal(
                    ErrorCode.OVERLOADED,
                    "a new transaction in " + partition + ", which already tracks " + ownAborted
                            + " aborted transactions (maximum " + TransactionTable.MAX_ABORTED + ")");
        }

        /** The error for a partition that has no room for another producer. */
        public RequestException refuseProducer(String partition) {
            return producers.refusal(topic, "a new producer in " + partition);
        }

        /** Removes the partition's tables from the budget. */
        @Override
        public synchronized void close() {
            setAborted(0);
            setKeys(0);
            setProducers(null);
            isClosed = true;
        }
    }
}
