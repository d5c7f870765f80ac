package io.gokafka.broker.feature.backups.identity;

import java.util.Optional;

/** The owner that a store names. */
sealed interface Claim {
    /** The store names no owner. */
    record None() implements Claim {}

    /**
     * The store names its owner.
     *
     * @param stamp empty if no leader has stamped the store yet, or if the stamp is damaged
     */
    record Of(String cluster, Optional<Stamp> stamp, boolean isDamaged) implements Claim {}

    default Optional<Stamp> stamp() {
        return Optional.empty();
    }
}
