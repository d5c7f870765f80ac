package io.gokafka.broker.http;

import io.gokafka.api.memory.MemoryBudget;
import io.gokafka.api.security.Session;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;

/**
 * A bounded amount of memory that the requests of all users share. One user gets half of it at most, so one user cannot
 * keep the others out. There are two exceptions. A user that holds nothing may take any amount. Clients without a login are not told
 * apart, so they may take all.
 *
 * <p>Safe for use by several threads.
 */
final class UserShares {
    /** What one request holds. Close it once. */
    interface Share extends AutoCloseable {
        @Override
        void close();
    }

    private final long total;
    private final ReentrantLock lock = new ReentrantLock(true);

    private final Map<String, Long> byUser = new HashMap<>();
    private final Optional<MemoryBudget> memory;
    private long taken;

    /** Makes one of which nothing is taken. */
    UserShares(long total) {
        this.total = total;
        this.memory = Optional.empty();
    }

    /** Shares the bytes of a budget, by {@link #takeAtOnce}. */
    UserShares(MemoryBudget memory) {
        this.total = memory.limit();
        this.memory = Optional.of(memory);
    }

    /** Takes an amount, or the total if that is less. Empty when there is no room. */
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
            memory.ifPresent(budget -> budget.giveBack(amount));
            byUser.computeIfPresent(user, (_, held) -> held == amount ? null : held - amount);

        } finally {
            lock.unlock();
        }
    }
}
