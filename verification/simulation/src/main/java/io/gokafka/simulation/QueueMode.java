package io.gokafka.simulation;

/** The kinds of simulated queues. */
public enum QueueMode {
    UNORDERED,
    /** Ordered by key, with a few keys of which one is hot. */
    ORDERED,
    /** Ordered by key, with 1,000 keys and a backlog. The faults go on until 100,000 jobs are stored. */
    LARGE,
    /** The clients of {@link #ORDERED} on an unordered queue. The run passes only when both rules of keys are broken. */
    CONTROL
}
