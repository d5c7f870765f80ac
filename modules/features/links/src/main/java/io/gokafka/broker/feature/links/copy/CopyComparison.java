package io.gokafka.broker.feature.links.copy;

import java.util.Optional;

/**
 * One step of the comparison of a partition with its source.
 *
 * @param nextOffset where the next step begins
 * @param isDone whether the step has reached the end of the shorter side, or has found a difference
 * @param batches how many batches were equal in their offsets and checksums, or in the records that both sides still have
 * @param bytes the size of these batches here
 * @param compactedRecords how many records only one side has, because the other side's compaction has removed them
 * @param difference the first difference, in words
 */
public record CopyComparison(
        long nextOffset,
        boolean isDone,
        long batches,
        long bytes,
        long compactedRecords,
        Optional<String> difference) {}
