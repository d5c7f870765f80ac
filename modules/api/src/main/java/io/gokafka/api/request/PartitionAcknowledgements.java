package io.gokafka.api.request;

import java.util.List;

/**
 * The acknowledgements for one partition, which are applied atomically.
 *
 * @param partition the partition
 * @param acknowledgements in ascending offset order, without overlaps; may be empty
 */
public record PartitionAcknowledgements(SharedPartition partition, List<Acknowledgement> acknowledgements) {
    public PartitionAcknowledgements {
        acknowledgements = List.copyOf(acknowledgements);
    }
}
