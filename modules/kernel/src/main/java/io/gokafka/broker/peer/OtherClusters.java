package io.gokafka.broker.peer;

import java.util.concurrent.atomic.LongAdder;

/**
 * Counts the answers of another cluster at the address of a member, or of a broker that a recovery left out. Clients that reach such an address
 * write into the wrong cluster. The log tells of each address once, and this count grows for as long as the state lasts.
 *
 * <p>Threading: safe for use by several threads.
 */
public final class OtherClusters {
    private final LongAdder answers = new LongAdder();

    /** Another cluster has answered. */
    public void answered() {
        answers.increment();
    }

    /** How often another cluster has answered since this broker's start. */
    public long answers() {
        return answers.sum();
    }
}
