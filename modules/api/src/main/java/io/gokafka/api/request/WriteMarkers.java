package io.gokafka.api.request;

import io.gokafka.api.TopicPartition;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * Writes commit or abort markers to partitions. The transaction coordinator sends it, as do operators who end a hanging transaction. The
 * request is idempotent.
 *
 * @param markers the markers to write, each of which gets a result
 */
public record WriteMarkers(List<Marker> markers) implements Request<WriteMarkers.Result> {
    public WriteMarkers {
        markers = List.copyOf(markers);
    }

    /** The leader of the first marker's partition, or any broker if there are no markers. Send one request per leader. */
    @Override
    public Destination destination() {
        return markers.isEmpty()
                ? new Destination.AnyBroker()
                : new Destination.PartitionLeader(markers.getFirst().partition());
    }

    /**
     * The end of a transaction in one partition.
     *
     * @param partition the partition, which belongs to {@code __consumer_offsets} for offsets committed in the transaction
     * @param topicId the topic's ID, so that a later topic with the same name gets no marker and fails with {@code UNKNOWN_TOPIC_ID}; empty
     *     for whichever topic has the name
     * @param producer the producer's ID and epoch from now on; a higher epoch fences its earlier instance in this partition
     * @param commits true to commit, false to abort
     * @param coordinatorTerm the term of the sending coordinator
     * @param number the transaction's number ({@link JoinTransaction.Result}); 0 if unknown, which means the open one
     */
    public record Marker(
            TopicPartition partition,
            Optional<UUID> topicId,
            ProducerIdentity producer,
            boolean commits,
            int coordinatorTerm,
            long number) {}

    /**
     * The outcomes.
     *
     * @param failures in request order, why each marker was not written; empty for those that were
     */
    public record Result(List<Optional<Failure>> failures) implements Response {
        public Result {
            failures = List.copyOf(failures);
        }
    }
}
