package io.gokafka.api.request;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Acknowledges records of a share group, in a session that {@link ShareFetch} has opened. The whole request can fail in the same ways as
 * {@link ShareFetch}.
 *
 * @param group the share group
 * @param member the member's ID
 * @param sessionEpoch the session's next epoch; or {@link ShareFetch#CLOSE}, which then releases the records that the member still holds
 * @param partitions the acknowledgements
 */
public record ShareAcknowledge(
        String group, String member, int sessionEpoch, List<PartitionAcknowledgements> partitions)
        implements Request<ShareAcknowledge.Result> {
    public ShareAcknowledge {
        partitions = List.copyOf(partitions);
    }

    /** The broker that holds the session. */
    @Override
    public Destination.ChosenBroker destination() {
        return new Destination.ChosenBroker();
    }

    /**
     * The response, sent once the acknowledgements are durable on a majority of replicas.
     *
     * @param lockDuration how long the member holds the renewed records
     * @param partitions in request order
     */
    public record Result(Duration lockDuration, List<PartitionResult> partitions) implements Response {
        public Result {
            partitions = List.copyOf(partitions);
        }
    }

    /**
     * The outcome of one partition's acknowledgements.
     *
     * @param partition the partition
     * @param failure {@code INVALID_RECORD_STATE} when the member does not hold a record. After {@code INDETERMINATE} the acknowledgements
     *     may have taken effect, but after any other failure they have not
     */
    public record PartitionResult(SharedPartition partition, Optional<Failure> failure) {}
}
