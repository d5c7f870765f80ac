package io.gokafka.broker.feature.links.mirror;

import java.util.Optional;

/**
 * One step in comparing a partition with its source.
 *
 * @param nextOffset where the next step starts
 * @param isDone whether the step reached the end of the shorter side or found a difference
 * @param batches the number of batches that matched, by offsets and checksums or by the records that both sides still have
 * @param bytes the local size of those batches
 * @param compactedRecords the number of records that only one side has because the other compacted them away
 * @param difference a description of the first difference
 */
public record MirrorComparison(
        long nextOffset,
        boolean isDone,
        long batches,
        long bytes,
        long compactedRecords,
        Optional<String> difference) {}
