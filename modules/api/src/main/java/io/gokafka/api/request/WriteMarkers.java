package io.gokafka.api.request;

import io.gokafka.api.TopicPartition;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * Writes markers into partitions, which say that transactions have ended there. Sent by the transaction coordinator, and by operators who
 * end a transaction that was left open. A repetition changes nothing.
 *
 * @param markers what to write; each is answered
 */
public record WriteMarkers(List<Marker> markers) implements Request<WriteMarkers.Result> {
    public WriteMarkers {
        markers = List.copyOf(markers);
    }

    /** The leader of the first marker's partition; any broker without markers. Send one request for the partitions of each leader. */
    @Override
    public Destination destination() {
        return markers.isEmpty()
                ? new Destination.AnyBroker()
                : new Destination.PartitionLeader(markers.getFirst().partition());
    }

    /**
     * The end of a transaction in one partition.
     *
     * @param partition the partition; one of {@code __consumer_offsets} when offsets were committed in the transaction
     * @param topicId the topic's id: a later topic of the same name gets no marker, the answer is {@code UNKNOWN_TOPIC_ID}; empty: whatever topic has the name
     * @param producer the producer, as it goes on: with a higher epoch, its earlier instance is refused here from now on
     * @param commits whether the records take effect
     * @param coordinatorTerm the term of the coordinator that asks
     * @param number that of the transaction ({@link JoinTransaction.Result}); 0 when it is not known: the one that is open
     */
    public record Marker(
            TopicPartition partition,
            Optional<UUID> topicId,
            ProducerIdentity producer,
            boolean commits,
            int coordinatorTerm,
            long number) {}

    /**
     * What became of them.
     *
     * @param failures why a marker was not written, in the order of the request; empty where it was
     */
    public record Result(List<Optional<Failure>> failures) implements Response {
        public Result {
            failures = List.copyOf(failures);
        }
    }
}
