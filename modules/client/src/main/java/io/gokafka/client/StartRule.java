package io.gokafka.client;

/** How to find the offset from which to read a partition. */
sealed interface StartRule {
    /** At the group's committed offset or, without one, where the configuration says. */
    record Committed() implements StartRule {}

    /** At the group's committed offset or, without one, where the consumer began. */
    record Resume(long otherwise) implements StartRule {}

    /** At the first record. */
    record Earliest() implements StartRule {}

    /** After the last record. */
    record Latest() implements StartRule {}

    /**
     * At an offset that a broker reported as out of range, if it turns out to be valid, since a newly elected leader may not have known it.
     * If it is really out of range, that is an error after an explicit seek, and otherwise the configuration says where to start.
     */
    record Recheck(long offset, boolean isSought) implements StartRule {}
}
