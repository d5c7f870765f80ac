package io.gokafka.broker.state;

import org.jspecify.annotations.Nullable;

/**
 * A record to append: a change of the state.
 *
 * @param key what it is about
 * @param value the change; null removes what the key names
 * @param needs the level from which on all brokers can read it
 */
public record StateRecord(byte[] key, byte @Nullable [] value, FeatureLevel needs) {
    /** One that all versions can read. */
    public StateRecord(byte[] key, byte @Nullable [] value) {
        this(key, value, FeatureLevel.BASE);
    }
}
