package io.gokafka.common.memory;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The heap memory that one kind of work may hold, in bytes. Budgets are opened with {@link MemoryAccount}.
 *
 * <p>A thread that holds a reservation must not wait on the same budget again. It may wait on a different one, because an unused budget
 * grants any single reservation, even beyond the limits.
 *
 * <p><b>Threading.</b> Thread-safe. Only {@code reserve} blocks, and callers are served in order.
 */
public final class MemoryBudget {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final MemoryAccount account;
    private final MemoryAccount.Balance balance;

    /** Held by the first waiting thread, so that small reservations cannot starve a large one. */
    private final ReentrantLock firstWaiter = new ReentrantLock(true);

    MemoryBudget(MemoryAccount account, MemoryAccount.Balance balance) {
        this.account = account;
        this.balance = balance;
    }

    /** The budget's own limit. */
    public long limit() {
        return balance.limit();
    }

    /** The bytes currently held. */
    public long used() {
        return balance.used().get();
    }

    /** The bytes left in both the budget and the pool; negative if a limit is exceeded. */
    public long available() {
        return room(used());
    }

    private long room(long used) {
        return balance.isPooled() ? Math.min(limit() - used, account.poolRoom(used)) : limit() - used;
    }

    /** Whether a thread is waiting, in which case holders should release what they can spare. */
    public boolean hasWaiters() {
        return firstWaiter.isLocked() || firstWaiter.hasQueuedThreads();
    }

    /** Like {@link #reserve(long, Duration)}, with a timeout of 5 seconds. */
    public Reservation reserve(long bytes) {
        return reserve(bytes, TIMEOUT);
    }

    /**
     * Reserves bytes, waiting for room if necessary.
     *
     * @throws RequestException {@code OVERLOADED} after the timeout, or {@code UNAVAILABLE} if the caller is interrupted, in which case its
     *     interrupt flag stays set
     */
    public Reservation reserve(long bytes, Duration timeout) {
        try {
            if (bytes == 0 || (!hasWaiters() && take(bytes, true)) || awaitRoom(bytes, timeout)) {
                return new Reservation(this, bytes);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new RequestException(ErrorCode.UNAVAILABLE, "interrupted while waiting for memory; try again");
        }
        throw new RequestException(
                ErrorCode.OVERLOADED,
                "in-flight requests are using all of this broker's memory for " + balance.name() + ": try again later");
    }

    private boolean awaitRoom(long bytes, Duration timeout) throws InterruptedException {
        balance.waits().incrementAndGet();
        long deadline = System.nanoTime() + timeout.toNanos();
        if (!firstWaiter.tryLock(timeout.toNanos(), TimeUnit.NANOSECONDS)) {
            return false;
        }
        try {
            return account.await(() -> take(bytes, true), deadline);
        } finally {
            firstWaiter.unlock();
        }
    }

    /** Reserves bytes only if half of the budget would remain free and no thread is waiting. For callers that can make do with less. */
    public Optional<Reservation> reserveSpare(long bytes) {
        return used() + bytes <= limit() / 2 && !hasWaiters() && tryTake(bytes)
                ? Optional.of(new Reservation(this, bytes))
                : Optional.empty();
    }

    /**
     * Reserves bytes immediately, even beyond the limits, which leaves less for the other pooled budgets. For work that is bounded by a
     * fixed number of threads.
     */
    public Reservation forceReserve(long bytes) {
        add(bytes);
        return new Reservation(this, bytes);
    }

    /** Takes bytes if they are {@linkplain #available available}. For a holder that keeps its own count and calls {@link #release}. */
    public boolean tryTake(long bytes) {
        return take(bytes, false);
    }

    /** Counts bytes that are already in use. The holder must stop or shrink while nothing is {@linkplain #available available}. */
    public void add(long bytes) {
        balance.used().addAndGet(bytes);
        account.changed(balance, bytes);
    }

    /** Undoes {@link #tryTake} or {@link #add}. */
    public void release(long bytes) {
        add(-bytes);
    }

    private boolean take(long bytes, boolean mayExceedAlone) {
        while (true) {
            long used = used();
            if (bytes > room(used) && !(mayExceedAlone && used == 0)) {
                return false;
            }
            if (balance.used().compareAndSet(used, used + bytes)) {
                account.changed(balance, bytes);
                return true;
            }
        }
    }
}
