package io.gokafka.launcher.local;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.time.Duration;
import java.util.Optional;

/**
 * Gives a busy broker free heap. The launcher keeps the heap close to the live data, which suits an idle broker. Under load G1 would then mark
 * all the time, and its pauses would show in the latency of records. Does nothing when the user has set other ratios than the launcher's.
 */
final class HeapHeadroom {
    private static final String MIN_FREE_RATIO = "MinHeapFreeRatio";
    private static final String MAX_FREE_RATIO = "MaxHeapFreeRatio";
    private static final Duration INTERVAL = Duration.ofSeconds(5);

    /** About a hundred requests a second allocate so much in one interval. */
    private static final long BUSY_BYTES = 8 << 20;

    private static final long HEADROOM_BYTES = 128 << 20;
    private static final int LARGEST_PERCENT = 75;

    /** The percentages of the heap that are free after a collection. */
    record Ratios(long least, long most) {
        static final Ratios IDLE = new Ratios(10, 30);

        /**
         * The ratios for a load.
         *
         * @param allocated bytes in the last interval
         * @param live bytes of the old generation
         */
        static Ratios of(long allocated, long live) {
            if (allocated < BUSY_BYTES) {
                return IDLE;
            }
            long least = Math.clamp(100 * HEADROOM_BYTES / (live + HEADROOM_BYTES), IDLE.least, LARGEST_PERCENT);
            return new Ratios(least, Math.max(IDLE.most, least + 10));
        }
    }

    private HeapHeadroom() {}

    /** Looks after the ratios from now on, on a thread of its own. */
    static void start() {
        Thread.ofPlatform().daemon().name("heap-headroom").start(HeapHeadroom::watch);
    }

    private static void watch() {
        try {
            Thread.sleep(INTERVAL); // first, so that the start pays nothing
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
                options.setVMOption(MAX_FREE_RATIO, "100"); // the JVM refuses a minimum above the maximum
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
