package io.gokafka.launcher.local;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class MemoryGuardTest {
    /** Where the error is thrown, in a process that has 8 MiB. */
    enum Landing {
        NOWHERE {
            @Override
            void allocate() {
                var _ = CompletableFuture.runAsync(MemoryGuardTest::takeAll);
            }
        },
        VIRTUAL_THREAD {
            @Override
            void allocate() {
                Thread.startVirtualThread(() -> {
                    var _ = ByteBuffer.allocateDirect(16 << 20);
                });
            }
        },
        LOG {
            @Override
            void allocate() {
                try {
                    var _ = ByteBuffer.allocateDirect(16 << 20);
                } catch (OutOfMemoryError e) {
                    Logger.getLogger("io.netty").log(Level.WARNING, "a connection has failed", new IOException(e));
                }
            }
        };

        abstract void allocate();
    }

    private static final List<ByteBuffer> HELD = new ArrayList<>();

    private static void takeAll() {
        while (true) {
            HELD.add(ByteBuffer.allocateDirect(512 << 10));
        }
    }

    /** The test's child process, which only the guard can end. */
    static final class Main {
        public static void main(String[] args) throws InterruptedException {
            BrokerLog.configure(System.err, false);
            Landing.valueOf(args[0]).allocate();
            Thread.currentThread().join();
        }
    }

    @ParameterizedTest
    @EnumSource
    void aProcessWithoutDirectMemoryEndsWhereverTheErrorLands(Landing landing) throws Exception {
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:MaxDirectMemorySize=8m",
                        "-XX:+UseSerialGC",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Main.class.getName(),
                        landing.name())
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(3, process.waitFor(), output);
        assertTrue(output.contains("gokafka: the broker is out of memory and will exit: Cannot reserve "), output);
    }

    @Test
    void otherFailuresEndNothing() {
        AtomicInteger ends = new AtomicInteger();
        MemoryGuard guard = new MemoryGuard(new PrintStream(new ByteArrayOutputStream()), ends::incrementAndGet);
        guard.check(null);
        guard.check(new CompletionException(new StackOverflowError()));
        assertEquals(0, ends.get());
        guard.check(new CompletionException(new OutOfMemoryError("direct")));
        assertEquals(1, ends.get());
    }
}
