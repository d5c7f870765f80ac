package io.gokafka.raft.replica;

import io.gokafka.common.thread.DeferredWakeUps;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** Bounds a group's uncommitted bytes by blocking proposers, so that they cannot exhaust memory. Thread-safe. */
public final class ByteBudget {
    /** A group's reduced limit while the broker as a whole has too many uncommitted bytes. A single entry is always allowed. */
    private static final int WHEN_SHORT = 64 << 10;

    private final CatchUpBudget broker;
    private final Semaphore room;
    private final int size;

    public ByteBudget(int size, CatchUpBudget broker) {
        this.broker = broker;
        this.size = size;
        this.room = new Semaphore(size);
    }

    /** Reserves bytes, and returns false after the timeout. An entry that is larger than the budget takes the whole budget. */
    public boolean take(int bytes, Duration timeout) {
        int kept = Math.min(bytes, size);
        int wanted = broker.hasTooMuchInFlight() ? Math.clamp((long) size - WHEN_SHORT + kept, kept, size) : kept;
        if (!acquire(wanted, timeout)) {
            return false;
        }
        if (wanted > kept) {
            room.release(wanted - kept);
        }
        broker.inFlight(bytes);
        return true;
    }

    private boolean acquire(int wanted, Duration timeout) {
        try {
            if (room.tryAcquire(wanted)) {
                return true;
            }
            DeferredWakeUps.ROUNDS.end(); // the caller's earlier proposals may hold the room
            return room.tryAcquire(wanted, timeout.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    public void giveBack(int bytes) {
        broker.inFlight(-bytes);
        room.release(Math.min(bytes, size));
    }
}
