package io.gokafka.broker.feature.links.mirror;

import io.gokafka.api.source.Fetched;
import io.gokafka.api.source.SourceException;
import java.time.Duration;
import java.util.Optional;

/**
 * Detects a source that returns no records although its log ends later. The log cleaner in older Kafka versions can remove a log's last
 * batches. Those offsets are never skipped, because Kafka returns the same empty response when a tiered storage read is slow. Not
 * thread-safe.
 */
final class EmptyTail {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final long NONE = -1;

    private long emptyFrom = NONE;
    private long sinceMillis;

    /** Observes the response for an offset, and returns a problem if an operator needs to know. */
    Optional<SourceException> observe(Fetched.Batches answer, long offset, long millis) {
        if (!answer.batches().isEmpty() || answer.end() <= offset) {
            emptyFrom = NONE;
            return Optional.empty();
        }
        if (emptyFrom != offset) {
            emptyFrom = offset;
            sinceMillis = millis;
        }
        return millis - sinceMillis < TIMEOUT.toMillis()
                ? Optional.empty()
                : Optional.of(new SourceException.NoAnswer("the source returns no records from offset " + offset
                        + " onward, although its log end offset is " + answer.end()
                        + ". If compaction has removed those records,"
                        + " produce one more record to the source partition, or use 'gokafka links promote --force'"));
    }
}
