package io.gokafka.broker.partition;

import java.util.Optional;

/**
 * Lets a feature refuse a topic's batches for a while, whatever the topic's settings. Markers of transactions, deletions, the batches of a read-only
 * copy, and the retry of an appended batch always pass.
 *
 * <p>Threading: safe for use by several threads. Is on the path of every batch, and must not wait.
 */
@FunctionalInterface
public interface AppendGate {
    /** Of a broker without such a feature. */
    AppendGate OPEN = _ -> Optional.empty();

    /** The check that a topic's batches have to pass now; usually none. */
    Optional<AppendCheck> checkOf(String topic);
}
