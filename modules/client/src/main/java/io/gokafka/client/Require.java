package io.gokafka.client;

import java.time.Duration;

/** Validates configuration values, with messages that say what is wrong. */
final class Require {
    private Require() {}

    static void that(boolean condition, String otherwise) {
        if (!condition) {
            throw new IllegalArgumentException(otherwise);
        }
    }

    static void positive(String name, Duration value) {
        that(value.isPositive(), name + " must be positive, not " + value);
    }

    static void notNegative(String name, Duration value) {
        that(!value.isNegative(), name + " must be at least 0, not " + value);
    }

    static void inRange(String name, long value, long min, long max) {
        that(value >= min && value <= max, name + " must be between " + min + " and " + max + ", not " + value);
    }
}
