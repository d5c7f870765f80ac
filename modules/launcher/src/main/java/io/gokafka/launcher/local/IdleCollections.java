package io.gokafka.launcher.local;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.util.Optional;

/**
 * Keeps the collections that give an idle broker's memory back at about 0.5 % of a core. Each looks at all that lives, so a broker with
 * thousands of partitions has them less often. Does nothing with another collector than G1, or another interval than the launcher's.
 */
final class IdleCollections {
    private static final String OPTION = "G1PeriodicGCInterval";
    private static final long LAUNCHERS_MILLIS = 20_000;

    /** So much is looked at in about 0.1 s. */
    private static final long BYTES_AN_INTERVAL = 64 << 20;

    /** A heap of this size has almost nothing left to give back. */
    private static final long SMALL_HEAP_BYTES = 32 << 20;

    private IdleCollections() {}

    /** Looks after the interval from now on, on a thread of its own. */
    static void start() {
        Thread.ofPlatform().daemon().name("idle-collections").start(IdleCollections::watch);
    }

    /** Milliseconds from one collection to the next; 0 for none. G1 checks a 0 again each second, but any other value only when it has passed. */
    static long intervalFor(long oldBytes, long heapBytes) {
        if (heapBytes <= SMALL_HEAP_BYTES) {
            return 0;
        }
        return LAUNCHERS_MILLIS * Math.max(1, oldBytes / BYTES_AN_INTERVAL);
    }

    /** Empty with another collector than G1. */
    static Optional<MemoryPoolMXBean> oldGeneration() {
        return ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(pool -> pool.getName().equals("G1 Old Gen"))
                .findFirst();
    }

    private static void watch() {
        try {
            Thread.sleep(LAUNCHERS_MILLIS); // first, so that the start pays nothing for it
            HotSpotDiagnosticMXBean options = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
            Optional<MemoryPoolMXBean> old = oldGeneration();
            String set = Long.toString(LAUNCHERS_MILLIS);
            while (old.isPresent() && options.getVMOption(OPTION).getValue().equals(set)) {
                set = Long.toString(intervalFor(
                        old.get().getUsage().getUsed(), Runtime.getRuntime().totalMemory()));
                options.setVMOption(OPTION, set);
                Thread.sleep(LAUNCHERS_MILLIS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
