package io.gokafka.broker.http;

import io.gokafka.api.security.Session;
import io.gokafka.common.memory.MemoryBudget;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;

/**
 * A memory budget shared by the requests of all users. Each user gets at most half, so that nobody can lock the others out. There are two
 * exceptions: a user who holds nothing may take any amount, and unauthenticated clients, who cannot be told apart, may take all of it.
 *
 * <p>Thread-safe.
 */
final class UserShares {
    /** One request's reservation. Close it exactly once. */
    interface Share extends AutoCloseable {
        @Override
        void close();
    }

    private final long total;
    private final ReentrantLock lock = new ReentrantLock(true);

    private final Map<String, Long> byUser = new HashMap<>();
    private final Optional<MemoryBudget> memory;
    private long taken;

    /** Creates a budget of {@code total} bytes. */
    UserShares(long total) {
        this.total = total;
        this.memory = Optional.empty();
    }

    /** Shares an existing budget through {@link #takeAtOnce}. */
    UserShares(MemoryBudget memory) {
        this.total = memory.limit();
        this.memory = Optional.of(memory);
    }

    /** Reserves an amount, capped at the total. Empty if there is no room. */
    Optional<Share> takeAtOnce(String user, long wanted) {
        long amount = Math.min(wanted, total);
        if (amount == 0) {
            return Optional.of(() -> {});
        }
        lock.lock();
        try {
            long held = byUser.getOrDefault(user, 0L);
            boolean isWithinHalf = held == 0 || held + amount <= total / 2 || user.equals(Session.ANONYMOUS.user());
            long room = taken == 0 ? total : memory.map(MemoryBudget::available).orElse(total - taken);
            if (amount > room || !isWithinHalf) {
                return Optional.empty();
            }
            taken += amount;
            memory.ifPresent(budget -> budget.add(amount));
            byUser.put(user, held + amount);
            return Optional.of(() -> giveBack(user, amount));
        } finally {
            lock.unlock();
        }
    }

    private void giveBack(String user, long amount) {
        lock.lock();
        try {
            taken -= amount;
            memory.ifPresent(budget -> budget.release(amount));
            byUser.computeIfPresent(user, (_, held) -> held == amount ? null : held - amount);

        } finally {
            lock.unlock();
        }
    }
}
