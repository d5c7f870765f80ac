package io.gokafka.broker.partition;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.record.TransactionMarker;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Isolation;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.storage.LogSlice;
import io.gokafka.broker.topic.TopicConfig;
import java.util.concurrent.CompletableFuture;

/** A partition of which this broker keeps a replica. */
public interface HostedPartition extends AutoCloseable {
    /** The topic's name and the partition's number. */
    TopicPartition name();

    /** The replica. */
    Replica replica();

    /** The reader, for fetches. */
    PartitionReader reader();

    /** Reads for a consumer; see {@link PartitionReader#read(long, int, Isolation)}. */
    default LogSlice fetch(long offset, int maxBytes, Isolation isolation) {
        return reader().read(offset, maxBytes, isolation);
    }

    /** Applies new settings of the topic. Running operations finish with the old settings. */
    void reconfigure(TopicConfig config);

    /**
     * Ends a transaction in this partition, which this broker has to lead. Completes when readers see it; a repetition changes nothing. Fails with
     * {@link io.gokafka.api.request.RequestException} or {@link io.gokafka.api.consensus.ConsensusException}.
     */
    default CompletableFuture<Void> endTransaction(TransactionMarker marker) {
        throw new RequestException(ErrorCode.INTERNAL_TOPIC, name() + " takes no transactions");
    }

    /** Saves the partition's state for the next start, leaves the group, and closes the store. */
    @Override
    void close();
}
