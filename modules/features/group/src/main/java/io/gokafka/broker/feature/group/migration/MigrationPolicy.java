package io.gokafka.broker.feature.group.migration;

/** Whether a group with members may switch protocols. */
public enum MigrationPolicy {
    /** In both directions. */
    BIDIRECTIONAL,
    /** From the classic protocol to the consumer protocol. */
    UPGRADE,
    /** From the consumer protocol to the classic protocol. */
    DOWNGRADE,
    /** In neither direction. */
    DISABLED;

    /** Whether a classic group may switch to the consumer protocol. */
    public boolean allowsUpgrade() {
        return this == BIDIRECTIONAL || this == UPGRADE;
    }

    /** Whether a consumer-protocol group may switch to the classic protocol. */
    public boolean allowsDowngrade() {
        return this == BIDIRECTIONAL || this == DOWNGRADE;
    }
}
