package io.gokafka.broker.feature.contract;

import java.util.Optional;

/**
 * The size of the schema registry, for metrics. The schema registry provides this.
 *
 * <p>Threading: safe for use by several threads.
 */
public interface SchemaUsage {
    /**
     * What a registry holds. Softly deleted subjects and versions count.
     *
     * @param schemas how many ids there are
     * @param bytes what counts against {@link #maxBytes}
     */
    record Figures(int subjects, int versions, int schemas, long bytes) {}

    /** The figures of this broker's replica; empty when the broker has none. Never waits. */
    Optional<Figures> figures();

    /** This broker's {@code registry-max-bytes}. */
    long maxBytes();
}
