package io.gokafka.api.request;

import java.util.List;

/**
 * The acknowledgements of one partition. All of them take effect, or none.
 *
 * @param partition the partition
 * @param acknowledgements in ascending order of offsets, without overlap; may be empty
 */
public record PartitionAcknowledgements(SharedPartition partition, List<Acknowledgement> acknowledgements) {
    public PartitionAcknowledgements {
        acknowledgements = List.copyOf(acknowledgements);
    }
}
