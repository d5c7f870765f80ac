package io.gokafka.cli.local;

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

    private IdleCollections() {}

    /** Looks after the interval from now on, on a thread of its own. */
    static void start() {
        Thread.ofPlatform().daemon().name("idle-collections").start(IdleCollections::watch);
    }

    /** Milliseconds from one collection to the next. */
    static long intervalFor(long oldBytes) {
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
                set = Long.toString(intervalFor(old.get().getUsage().getUsed()));
                options.setVMOption(OPTION, set);
                Thread.sleep(LAUNCHERS_MILLIS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
