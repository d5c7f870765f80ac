package io.gokafka.broker.disk;

import java.lang.management.ManagementFactory;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import jdk.management.VirtualThreadSchedulerMXBean;

/**
 * Keeps a broker able to answer while its disk does not. A virtual thread that waits in a write holds its carrier. So while the disk is slow, only
 * a few more threads may write at a time, and the JVM gets spare carriers.
 *
 * <p>Threading: safe for use by several threads; {@link #limit} and {@link #tick} are for one thread.
 */
public final class SlowWrites {
    private static final int MAX_WRITERS = 16;

    /** Beside the writers, some threads save snapshots, compact or read. */
    private static final int SPARE_CARRIERS = 4 * MAX_WRITERS;

    private final Semaphore writers = new Semaphore(MAX_WRITERS);
    private final DiskCalls writes = new DiskCalls();
    private final DiskCalls syncs = new DiskCalls();
    private volatile boolean isLimited;

    void limit(boolean now) {
        if (now != isLimited) {
            isLimited = now;
            spareCarriers(now ? SPARE_CARRIERS : 0);
        }
    }

    private static void spareCarriers(int spare) {
        int usual = Integer.getInteger(
                "jdk.virtualThreadScheduler.parallelism", Runtime.getRuntime().availableProcessors());
        ManagementFactory.getPlatformMXBean(VirtualThreadSchedulerMXBean.class).setParallelism(usual + spare);
        Thread.startVirtualThread(() -> {}); // new carriers start only for a new task
    }

    /** See {@link DiskCalls#tick}. */
    long tick() {
        return Math.max(writes.tick(), syncs.tick());
    }

    /** Runs a sync. The JVM adds a carrier for a sync by itself. */
    public <T> T sync(Supplier<T> sync) {
        return syncs.run(sync);
    }

    /** Runs a write. */
    public <T> T run(Supplier<T> write) {
        if (!isLimited) {
            return writes.run(write);
        }
        writers.acquireUninterruptibly();
        try {
            return writes.run(write);
        } finally {
            writers.release();
        }
    }
}
