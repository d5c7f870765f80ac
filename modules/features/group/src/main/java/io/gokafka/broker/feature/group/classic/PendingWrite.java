package io.gokafka.broker.feature.group.classic;

/** A generation whose write is in progress or was rejected. The group's next decision finds out which. */
sealed interface PendingWrite {
    /** The generation to store. */
    ClassicGeneration generation();

    /** The leader's assignment, which the members receive once it is stored. */
    record Assignment(ClassicGeneration generation) implements PendingWrite {}

    /**
     * The last member has left, or a static member has a new ID. The change is already in effect, and is rolled back if the write fails.
     */
    record Change(ClassicGeneration generation) implements PendingWrite {}

    /** Whether this is the stored generation. Its number and member IDs together identify it. */
    default boolean isStoredAs(ClassicGeneration stored) {
        return stored.number() == generation().number()
                && stored.members().keySet().equals(generation().members().keySet());
    }
}
