package io.gokafka.simulation;

/** The kinds of simulated queues. */
public enum QueueMode {
    UNORDERED,
    /** Ordered by key, with a few keys of which one is hot. */
    ORDERED,
    /** Ordered by key, with 1,000 keys and a backlog. Faults follow each 10,000 of 100,000 accepted jobs. */
    LARGE,
    /** The clients of {@link #ORDERED} on an unordered queue. The run passes only when both rules of keys are broken. */
    CONTROL
}
