package io.gokafka.simulation.kafka;

import java.util.Optional;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** The client library has failed an operation, and the application must react. */
final class Failed extends Exception {
    private static final long serialVersionUID = 1L;

    private final ApiKeys api;
    private final @Nullable Errors error;

    private Failed(ApiKeys api, @Nullable Errors error) {
        super(api.name + ": " + (error == null ? "timed out" : error.name()), null, false, false);
        this.api = api;
        this.error = error;
    }

    static Failed timedOut(ApiKeys api) {
        return new Failed(api, null);
    }

    static Failed refused(ApiKeys api, Errors error) {
        return new Failed(api, error);
    }

    ApiKeys api() {
        return api;
    }

    /** The broker's error; empty when the application's patience has ended. */
    Optional<Errors> error() {
        return Optional.ofNullable(error);
    }
}
