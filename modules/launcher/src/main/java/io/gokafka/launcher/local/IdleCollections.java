package io.gokafka.launcher.local;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.util.Optional;

/**
 * Limits the periodic collections that return an idle broker's memory to about 0.5% of a core. Each one scans all live objects, so a broker
 * with thousands of partitions collects less often. Does nothing unless the collector is G1 with the launcher's interval.
 */
final class IdleCollections {
    private static final String OPTION = "G1PeriodicGCInterval";
    private static final long DEFAULT_INTERVAL_MILLIS = 20_000;

    /** G1 scans this much in about 0.1 s. */
    private static final long BYTES_PER_INTERVAL = 64 << 20;

    /** A heap this small has almost nothing left to return. */
    private static final long SMALL_HEAP_BYTES = 32 << 20;

    private IdleCollections() {}

    /** Starts a thread that adjusts the interval. */
    static void start() {
        Thread.ofPlatform().daemon().name("idle-collections").start(IdleCollections::watch);
    }

    /** The milliseconds between collections, or 0 for none. G1 rechecks a 0 every second, but any other value only once it has elapsed. */
    static long intervalFor(long oldBytes, long heapBytes) {
        if (heapBytes <= SMALL_HEAP_BYTES) {
            return 0;
        }
        return DEFAULT_INTERVAL_MILLIS * Math.max(1, oldBytes / BYTES_PER_INTERVAL);
    }

    /** Empty unless the collector is G1. */
    static Optional<MemoryPoolMXBean> oldGeneration() {
        return ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(pool -> pool.getName().equals("G1 Old Gen"))
                .findFirst();
    }

    private static void watch() {
        try {
            Thread.sleep(DEFAULT_INTERVAL_MILLIS); // sleep first, so that startup does not pay for this
            HotSpotDiagnosticMXBean options = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
            Optional<MemoryPoolMXBean> old = oldGeneration();
            String set = Long.toString(DEFAULT_INTERVAL_MILLIS);
            while (old.isPresent() && options.getVMOption(OPTION).getValue().equals(set)) {
                set = Long.toString(intervalFor(
                        old.get().getUsage().getUsed(), Runtime.getRuntime().totalMemory()));
                options.setVMOption(OPTION, set);
                Thread.sleep(DEFAULT_INTERVAL_MILLIS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
