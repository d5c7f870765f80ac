package io.gokafka.launcher.local;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.time.Duration;
import java.util.Optional;

/**
 * Gives a busy broker more free heap. The launcher keeps the heap close to the live data, which suits an idle broker, but under load G1
 * would mark continuously and its pauses would show in record latency. Does nothing if the user has overridden the launcher's ratios.
 */
final class HeapHeadroom {
    private static final String MIN_FREE_RATIO = "MinHeapFreeRatio";
    private static final String MAX_FREE_RATIO = "MaxHeapFreeRatio";
    private static final Duration INTERVAL = Duration.ofSeconds(5);

    /** What about a hundred requests per second allocate in one interval. */
    private static final long BUSY_BYTES = 8 << 20;

    private static final long HEADROOM_BYTES = 128 << 20;
    private static final int MAX_PERCENT = 75;

    /** The percentages of the heap that are free after a collection. */
    record Ratios(long least, long most) {
        static final Ratios IDLE = new Ratios(10, 30);

        /**
         * The ratios for a load.
         *
         * @param allocated the bytes allocated in the last interval
         * @param live the bytes in the old generation
         */
        static Ratios of(long allocated, long live) {
            if (allocated < BUSY_BYTES) {
                return IDLE;
            }
            long least = Math.clamp(100 * HEADROOM_BYTES / (live + HEADROOM_BYTES), IDLE.least, MAX_PERCENT);
            return new Ratios(least, Math.max(IDLE.most, least + 10));
        }
    }

    private HeapHeadroom() {}

    /** Starts a thread that adjusts the ratios. */
    static void start() {
        Thread.ofPlatform().daemon().name("heap-headroom").start(HeapHeadroom::watch);
    }

    private static void watch() {
        try {
            Thread.sleep(INTERVAL); // sleep first, so that startup does not pay for this
            HotSpotDiagnosticMXBean options = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
            var threads = (com.sun.management.ThreadMXBean) ManagementFactory.getThreadMXBean();
            Optional<MemoryPoolMXBean> old = IdleCollections.oldGeneration();
            Ratios set = Ratios.IDLE;
            while (old.isPresent()) {
                long before = threads.getTotalThreadAllocatedBytes();
                Thread.sleep(INTERVAL);
                if (!set.equals(new Ratios(read(options, MIN_FREE_RATIO), read(options, MAX_FREE_RATIO)))) {
                    return;
                }
                set = Ratios.of(
                        threads.getTotalThreadAllocatedBytes() - before,
                        old.get().getUsage().getUsed());
                options.setVMOption(MAX_FREE_RATIO, "100"); // the JVM rejects a minimum above the maximum
                options.setVMOption(MIN_FREE_RATIO, Long.toString(set.least()));
                options.setVMOption(MAX_FREE_RATIO, Long.toString(set.most()));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static long read(HotSpotDiagnosticMXBean options, String name) {
        return Long.parseLong(options.getVMOption(name).getValue());
    }
}
