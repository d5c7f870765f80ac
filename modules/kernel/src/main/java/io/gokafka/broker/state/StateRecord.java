package io.gokafka.broker.state;

import org.jspecify.annotations.Nullable;

/**
 * A record to append, representing a state change.
 *
 * @param key identifies what changes
 * @param value the change, or null to delete what the key identifies
 * @param needs the lowest feature level at which all brokers can read the record
 */
public record StateRecord(byte[] key, byte @Nullable [] value, FeatureLevel needs) {
    /** Creates a record that needs no more than {@link FeatureLevel#BASE}. */
    public StateRecord(byte[] key, byte @Nullable [] value) {
        this(key, value, FeatureLevel.BASE);
    }
}
