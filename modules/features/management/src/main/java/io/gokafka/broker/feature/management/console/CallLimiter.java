package io.gokafka.broker.feature.management.console;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.common.port.ThrottledRequests;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Limits the concurrent calls of one kind. A call that must wait for its user's quota moves to a separate pool of slots, and finishes
 * there. So only throttled users wait for quotas, and the memory of their calls stays bounded.
 *
 * <p>Threading: thread-safe.
 */
final class CallLimiter {
    private final Slots running;
    private final Slots throttled;
    private final Duration timeout;

    CallLimiter(int maxRunning, int maxThrottled, Duration timeout) {
        running = new Slots(maxRunning);
        throttled = new Slots(maxThrottled);
        this.timeout = timeout;
    }

    /** Waits for a slot. Throws {@code OVERLOADED} after the timeout. */
    Permit take(String user) throws InterruptedException {
        if (!running.acquire(user, timeout)) {
            throw new RequestException(
                    ErrorCode.OVERLOADED,
                    "this broker's console is busy; try again, or use the console on another broker");
        }
        return new Permit(user);
    }

    /** The slot of one call. */
    final class Permit implements ThrottledRequests.Pause, AutoCloseable {
        private final String user;
        private @Nullable Slots slots = running;

        private Permit(String user) {
            this.user = user;
        }

        @Override
        public void await(Duration time) throws InterruptedException {
            if (!leaveRunning()) {
                throw new RequestException(
                        ErrorCode.OVERLOADED,
                        "the user is throttled for " + time.toMillis()
                                + " ms, and too many throttled requests are already waiting; try again after that");
            }
            Thread.sleep(time);
        }

        private synchronized boolean leaveRunning() throws InterruptedException {
            if (!running.equals(slots)) {
                return true;
            }
            if (!throttled.acquire(user, Duration.ZERO)) {
                return false;
            }
            running.release(user);
            slots = throttled;
            return true;
        }

        @Override
        public synchronized void close() {
            if (slots != null) {
                slots.release(user);
                slots = null;
            }
        }
    }
}
