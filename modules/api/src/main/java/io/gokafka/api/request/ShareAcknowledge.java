package io.gokafka.api.request;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Acknowledges records of a share group, in a session that {@link ShareFetch} has opened. Fails as a whole as {@link ShareFetch} does.
 *
 * @param group the share group
 * @param member the member's id
 * @param sessionEpoch the session's next epoch; or {@link ShareFetch#CLOSE}, which then releases the records that the member still holds
 * @param partitions the acknowledgements
 */
public record ShareAcknowledge(
        String group, String member, int sessionEpoch, List<PartitionAcknowledgements> partitions)
        implements Request<ShareAcknowledge.Result> {
    public ShareAcknowledge {
        partitions = List.copyOf(partitions);
    }

    /** The broker of the session. */
    @Override
    public Destination.ChosenBroker destination() {
        return new Destination.ChosenBroker();
    }

    /**
     * The answer, given once the acknowledgements are on a majority's disks.
     *
     * @param lockDuration how long the member holds the renewed records
     * @param partitions in the order of the request
     */
    public record Result(Duration lockDuration, List<PartitionResult> partitions) implements Response {
        public Result {
            partitions = List.copyOf(partitions);
        }
    }

    /**
     * What became of one partition's acknowledgements.
     *
     * @param partition the partition
     * @param failure {@code INVALID_RECORD_STATE} when the member does not hold a record. After {@code INDETERMINATE} the acknowledgements may
     *     have taken effect. After any other failure they have not
     */
    public record PartitionResult(SharedPartition partition, Optional<Failure> failure) {}
}
