package io.gokafka.launcher.local;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.io.PrintStream;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Ends a broker that is out of direct memory, as the JVM does when its heap is used up: of errors that Java code throws,
 * {@code -XX:+ExitOnOutOfMemoryError} knows nothing, and a broker whose buffers are missing only limps on.
 *
 * <p>It is noticed in what is logged, by threads that end by it, and by a look at the memory once a second, as the error may land where nobody tells
 * of it. Safe for use by several threads.
 */
final class MemoryGuard {
    /** As the JVM's own end for want of memory. */
    private static final int EXIT_CODE = 3;

    /** What a log takes to write: with less than that, nothing works. */
    private static final int NEEDED_BYTES = 1 << 20;

    private static final int INTERVAL_MILLIS = 1_000;
    private static final int MAX_CAUSES = 20;

    private final PrintStream err;
    private final Runnable end;

    MemoryGuard(PrintStream err) {
        this(err, () -> Runtime.getRuntime().halt(EXIT_CODE)); // an orderly stop would need memory
    }

    /** @param end what ends the process */
    MemoryGuard(PrintStream err, Runnable end) {
        this.err = err;
        this.end = end;
    }

    /** Looks after all threads, and after the memory. */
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

    /** Ends the process when a failure comes from a want of memory. */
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
                            NEEDED_BYTES); // which first waits for what a collection gives back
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
