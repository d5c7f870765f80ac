package io.gokafka.launcher.local;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.io.PrintStream;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Terminates a broker that is out of direct memory, as the JVM does when the heap is exhausted. {@code -XX:+ExitOnOutOfMemoryError} does
 * not see errors thrown by Java code, and a broker without buffers would only limp on.
 *
 * <p>It watches logged exceptions and uncaught ones, and also probes the memory once a second, because the error may be swallowed.
 * Thread-safe.
 */
final class MemoryGuard {
    /** The same as the JVM's own out-of-memory exit. */
    private static final int EXIT_CODE = 3;

    /** What writing to a log requires. With less, nothing works. */
    private static final int NEEDED_BYTES = 1 << 20;

    private static final int INTERVAL_MILLIS = 1_000;
    private static final int MAX_CAUSES = 20;

    private final PrintStream err;
    private final Runnable end;

    MemoryGuard(PrintStream err) {
        this(err, () -> Runtime.getRuntime().halt(EXIT_CODE)); // a graceful shutdown would need memory
    }

    /** @param end terminates the process */
    MemoryGuard(PrintStream err, Runnable end) {
        this.err = err;
        this.end = end;
    }

    /** Starts watching all threads and the memory. */
    void start() {
        Thread.UncaughtExceptionHandler usual = Thread.getDefaultUncaughtExceptionHandler();
        Thread.setDefaultUncaughtExceptionHandler((thread, fault) -> {
            check(fault);
            if (usual != null) {
                usual.uncaughtException(thread, fault);
            } else {
                System.getLogger(MemoryGuard.class.getName())
                        .log(System.Logger.Level.ERROR, "Uncaught exception in thread " + thread.getName(), fault);
            }
        });
        Thread.ofPlatform().daemon().name("memory-guard").start(this::watch);
    }

    /** Terminates the process if a failure was caused by running out of memory. */
    void check(@Nullable Throwable fault) {
        Throwable cause = fault;
        for (int i = 0; cause != null && i < MAX_CAUSES; i++) {
            if (cause instanceof OutOfMemoryError) {
                err.println("gokafka: the broker is out of memory and will exit: " + cause.getMessage()
                        + "; to allow more buffer memory, set GOKAFKA_BROKER_JVM_OPTS=-XX:MaxDirectMemorySize=512m");
                err.flush();
                end.run();
                return;
            }
            cause = cause.getCause();
        }
    }

    private void watch() {
        BufferPoolMXBean direct = ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class).stream()
                .filter(pool -> pool.getName().equals("direct"))
                .findFirst()
                .orElseThrow();
        long limit = limit();
        try {
            while (true) {
                Thread.sleep(INTERVAL_MILLIS);
                if (limit - direct.getMemoryUsed() < NEEDED_BYTES) {
                    var _ = ByteBuffer.allocateDirect(
                            NEEDED_BYTES); // allocation first waits for a collection to free memory
                }
            }
        } catch (OutOfMemoryError e) {
            check(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static long limit() {
        String option = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class)
                .getVMOption("MaxDirectMemorySize")
                .getValue();
        long bytes = Long.parseLong(option);
        return bytes == 0 ? Runtime.getRuntime().maxMemory() : bytes;
    }
}
