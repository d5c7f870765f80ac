package io.gokafka.api.source;

import java.util.Optional;

/**
 * The connections to one source cluster. No method of a source or of its ports changes the source cluster, or makes it create a topic.
 *
 * <p><b>Lifecycle.</b> Connects when needed, and again after a failure. <b>Failure.</b> A call throws a {@link SourceException} when it fails as
 * a whole, and does not repeat for long: the caller decides when to ask again. An interrupted call throws {@link SourceException.NoAnswer} and
 * keeps the thread's flag. <b>Threading.</b> A source and its ports are safe for use by several threads. Calls block for a bounded time, and
 * are meant for virtual threads.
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
     * A part of the state of a gokafka cluster, as {@link io.gokafka.api.request.ExportState} describes it.
     *
     * @return empty when the source is of another product, or of a version that does not export this kind
     */
    default Optional<byte[]> export(String kind, String part) {
        return Optional.empty();
    }

    /** Closes all connections, including those of readers. Calls that are under way fail with {@link SourceException.NoAnswer}. */
    @Override
    void close();
}
