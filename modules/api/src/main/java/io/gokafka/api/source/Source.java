package io.gokafka.api.source;

import java.util.Optional;

/**
 * The connections to one source cluster. No method of a source or of its ports modifies the source cluster or causes it to create a topic.
 *
 * <p><b>Lifecycle.</b> Connects on demand, and reconnects after a failure.
 *
 * <p><b>Failure.</b> A call throws a {@link SourceException} if it fails as a whole, and does not retry for long; the caller decides when
 * to try again. An interrupted call throws {@link SourceException.NoAnswer} and preserves the thread's interrupt flag.
 *
 * <p><b>Threading.</b> A source and its ports are thread-safe. Calls block for a bounded time, and are meant for virtual threads.
 */
public interface Source extends AutoCloseable {
    /** The records. */
    SourceLogs logs();

    /** The topics and their settings. */
    SourceTopics topics();

    /** The consumer groups and their offsets. */
    SourceGroups groups();

    /** The ACLs, quotas and users. */
    SourceAccess access();

    /**
     * Exports part of a gokafka cluster's state, as described by {@link io.gokafka.api.request.ExportState}.
     *
     * @return empty if the source is another product, or does not export this kind
     */
    default Optional<byte[]> export(String kind, String part) {
        return Optional.empty();
    }

    /** Closes all connections, including those of readers. Calls in progress fail with {@link SourceException.NoAnswer}. */
    @Override
    void close();
}
