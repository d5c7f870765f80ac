package io.gokafka.distribution.queues;

/** Something that a queue of the mixed workload may have. To add a feature, implement this interface and draw it in {@link Features}. */
interface Feature {
    /** Runs before the topics and the group are created. */
    default void configure(Settings settings) {}

    /** Runs before the first job is written. */
    default void prepare(TestQueue queue) {}

    /** Runs while jobs wait, and the group has no workers. */
    default void whileIdle(TestQueue queue) {}

    /** Runs while workers take jobs. */
    default void whileBusy(TestQueue queue) {}

    /** Whether the history shows that the feature has met jobs. */
    boolean hadEffect(History history);
}
