package io.gokafka.transport.grpc.server;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Failure;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Tells long polls and streams, which would otherwise never finish, that the transport is shutting down.
 *
 * <p>Thread-safe.
 */
final class Drain {
    /** The failure of a drained call, which tells clients that nothing was done. */
    static final Failure FAILURE = Failure.of(ErrorCode.UNAVAILABLE, "the broker is shutting down");

    private final Set<Runnable> stops = new HashSet<>();
    private boolean begun;

    /** Runs {@code stop} once when draining begins, or immediately if it has begun, unless {@link #forget} is called first. */
    void onBegin(Runnable stop) {
        synchronized (this) {
            if (!begun) {
                stops.add(stop);
                return;
            }
        }
        stop.run();
    }

    /** Unregisters a call that has finished by itself. */
    synchronized void forget(Runnable stop) {
        stops.remove(stop);
    }

    synchronized boolean hasBegun() {
        return begun;
    }

    /** Starts draining. */
    void begin() {
        List<Runnable> now;
        synchronized (this) {
            begun = true;
            now = List.copyOf(stops);
            stops.clear();
        }
        now.forEach(Runnable::run);
    }
}
