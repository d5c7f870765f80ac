package io.gokafka.broker.fake;

import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.function.Supplier;

/** Prints what a step costs, for the figures in docs/development/scaling.md. */
public final class Cost {
    private static final int WARM_UP = 5;
    private static final int SAMPLES = 7;

    private Cost() {}

    /** Prints the median CPU time of this thread for a step, which other load on the machine hardly changes. Returns the step's last result. */
    public static <T> T cpuTime(String what, Supplier<T> step) {
        long[] nanos = new long[WARM_UP + SAMPLES];
        for (int i = 0; i < nanos.length; i++) {
            long begin = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
            var _ = step.get();
            nanos[i] = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - begin;
        }
        Arrays.sort(nanos, WARM_UP, nanos.length);
        System.out.printf("%s: %.0f ms%n", what, nanos[WARM_UP + SAMPLES / 2] / 1e6);
        return step.get();
    }

    /** Prints the heap that a new value holds, and returns the value. */
    public static <T> T heap(String what, Supplier<T> maker) {
        long before = liveBytes();
        T value = maker.get();
        System.out.printf("%s: %.0f MB of heap%n", what, (liveBytes() - before) / 1e6);
        return value;
    }

    private static long liveBytes() {
        ManagementFactory.getMemoryMXBean().gc();
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    }
}
