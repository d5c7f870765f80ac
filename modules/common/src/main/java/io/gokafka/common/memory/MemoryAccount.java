package io.gokafka.common.memory;

import java.lang.ref.WeakReference;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * All of the memory budgets of one heap. Each budget has its own limit. The <i>pooled</i> budgets also share a third of the heap, so adding
 * another read path cannot increase the total that readers use. The other budgets belong to the write path, whose settings leave room for
 * the pool.
 *
 * <p><b>Threading.</b> Thread-safe, and never blocks.
 */
public final class MemoryAccount {
    /** This process's account. Brokers in the same process share the heap, and therefore the account. */
    public static final MemoryAccount HEAP =
            new MemoryAccount(Runtime.getRuntime().maxMemory());

    /**
     * A snapshot of the budgets with one name.
     *
     * @param used in bytes
     * @param limit in bytes
     * @param waits the number of reservations that had to wait
     */
    public record Usage(String name, boolean isPooled, long used, long limit, long waits) {}

    /** The counters of a budget. They outlive it, so that the pool can reclaim what a closed broker held. */
    record Balance(String name, boolean isPooled, long limit, AtomicLong used, AtomicLong waits) {}

    private record Entry(WeakReference<MemoryBudget> budget, Balance balance) {}

    private final long heapBytes;
    private final AtomicLong pooled = new AtomicLong();
    private final Queue<Entry> entries = new ConcurrentLinkedQueue<>();

    /** The first waiting thread of each budget. */
    private final Queue<Thread> waiting = new ConcurrentLinkedQueue<>();

    /** Creates an empty account for a heap of this size. */
    public MemoryAccount(long heapBytes) {
        this.heapBytes = heapBytes;
    }

    /** The heap's bytes divided by {@code parts}. */
    public long partOfHeap(int parts) {
        return heapBytes / parts;
    }

    /** The bytes that the pooled budgets share. */
    public long poolLimit() {
        return heapBytes / 3;
    }

    /**
     * Opens a budget for reads or caches.
     *
     * @param name the label in the metrics
     * @param limit bytes
     */
    public MemoryBudget pooled(String name, long limit) {
        return open(name, true, limit);
    }

    /** Opens a budget for the write path, which readers cannot use. */
    public MemoryBudget separate(String name, long limit) {
        return open(name, false, limit);
    }

    private MemoryBudget open(String name, boolean isPooled, long limit) {
        forgetUnreachable();
        Balance balance = new Balance(name, isPooled, limit, new AtomicLong(), new AtomicLong());
        MemoryBudget budget = new MemoryBudget(this, balance);
        entries.add(new Entry(new WeakReference<>(budget), balance));
        return budget;
    }

    private void forgetUnreachable() {
        for (Entry entry : List.copyOf(entries)) {
            if (entry.budget.get() == null && entries.remove(entry)) {
                changed(entry.balance, -entry.balance.used.get());
            }
        }
    }

    /** The budgets, sorted by name. */
    public List<Usage> usage() {
        forgetUnreachable();
        Map<String, Usage> byName = new TreeMap<>();
        for (Entry entry : entries) {
            Balance each = entry.balance;
            byName.merge(
                    each.name,
                    new Usage(each.name, each.isPooled, each.used.get(), each.limit, each.waits.get()),
                    (one, other) -> new Usage(
                            one.name,
                            one.isPooled,
                            one.used + other.used,
                            one.limit + other.limit,
                            one.waits + other.waits));
        }
        return List.copyOf(byName.values());
    }

    /**
     * The room left in the pool for a budget that holds {@code used} bytes. Each budget is guaranteed a small share, so that none starves
     * another.
     */
    long poolRoom(long used) {
        return Math.max(poolLimit() - pooled.get(), partOfHeap(128) - used);
    }

    void changed(Balance balance, long bytes) {
        if (balance.isPooled) {
            pooled.addAndGet(bytes);
        }
        if (bytes < 0 && !waiting.isEmpty()) {
            waiting.forEach(LockSupport::unpark);
        }
    }

    /** Retries the attempt whenever bytes are released. Returns false once the {@link System#nanoTime} deadline has passed. */
    boolean await(BooleanSupplier attempt, long deadline) throws InterruptedException {
        waiting.add(Thread.currentThread());
        try {
            while (!attempt.getAsBoolean()) {
                long left = deadline - System.nanoTime();
                if (left <= 0) {
                    return false;
                }
                LockSupport.parkNanos(this, left);
                if (Thread.interrupted()) {
                    throw new InterruptedException();
                }
            }
            return true;
        } finally {
            waiting.remove(Thread.currentThread());
        }
    }
}
