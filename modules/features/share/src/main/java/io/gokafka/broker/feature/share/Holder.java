package io.gokafka.broker.feature.share;

/** Who holds a lock. */
sealed interface Holder {
    /**
     * A member of the group, with a session.
     *
     * @param isPaced whether it works through many records one by one, so that {@link LockAllowance} decides when its locks expire
     */
    record Member(String id, boolean isPaced) implements Holder {}

    /** Whoever has the job's current {@link Receipt}. */
    record ByReceipt() implements Holder {}

    default boolean is(String member) {
        return this instanceof Member own && own.id.equals(member);
    }
}
