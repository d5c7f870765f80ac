package io.gokafka.kit.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A server that runs as a process, and can be started again after its end. All starts append to one log. Any thread may
 * call any method, but only one thread at a time may start the server.
 */
public class ServerProcess {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final Duration THREAD_DUMP = Duration.ofSeconds(1);
    private static final int LAST_LINES = 20;

    private final Path log;
    private volatile @Nullable Process process;

    /** A server that has not been started. */
    public ServerProcess(Path log) {
        this.log = log;
    }

    /** Starts the process, and does not wait for the server. */
    public final void launch(ProcessBuilder command) throws IOException {
        process = command.redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                .start();
    }

    /** A paused process runs too. */
    public final boolean isRunning() {
        Process last = process;
        return last != null && last.isAlive();
    }

    /** The last process. The server must have been started. */
    public final ProcessHandle handle() {
        return started().toHandle();
    }

    /** The id of the last process. The server must have been started. */
    public final long pid() {
        return started().pid();
    }

    /** Empty before the first start, and while the process runs. */
    public final OptionalInt exitCode() {
        Process last = process;
        return last == null || last.isAlive() ? OptionalInt.empty() : OptionalInt.of(last.exitValue());
    }

    /** Sends a signal, such as {@code STOP}. Throws when the process has ended. */
    public final void signal(String name) throws IOException {
        signal(pid(), name);
    }

    /** Uses the shell's own {@code kill}, because a small system lacks the program. */
    private static void signal(long pid, String name) throws IOException {
        Shell.run("sh", "-c", "kill -" + name + " " + pid);
    }

    /** Sends SIGKILL if the process runs, and waits for the end. */
    public final void kill() {
        Process last = process;
        if (last != null) {
            last.destroyForcibly()
                    .onExit()
                    .orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                    .join();
        }
    }

    /**
     * Sends SIGTERM, and waits for the end. The server must have been started.
     *
     * @return the exit code; empty when the process still runs after the timeout. Its threads are then in the log
     */
    public final OptionalInt terminate(Duration timeout) throws InterruptedException {
        Process last = started();
        last.destroy();
        if (last.waitFor(timeout)) {
            return OptionalInt.of(last.exitValue());
        }
        try {
            signal(last.pid(), "QUIT");
        } catch (IOException endedMeanwhile) {
            return OptionalInt.empty();
        }
        var _ = last.waitFor(THREAD_DUMP);
        return OptionalInt.empty();
    }

    /** The file with the output of all starts. */
    public final Path log() {
        return log;
    }

    /** The whole log, or why the log cannot be read. */
    public final String logText() {
        try {
            return Files.exists(log) ? Files.readString(log) : "";
        } catch (IOException e) {
            return e.toString();
        }
    }

    /** The end of the log. */
    public final String lastOutput() {
        List<String> lines = logText().lines().toList();
        return String.join("\n", lines.subList(Math.max(0, lines.size() - LAST_LINES), lines.size()));
    }

    /** What the JVM's threads do, virtual threads too. Empty when the process does not run. */
    public final String threads() {
        if (!isRunning()) {
            return "";
        }
        Path dump = Path.of(log + "-threads.txt").toAbsolutePath();
        String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
        try {
            new ProcessBuilder(jcmd, Long.toString(pid()), "Thread.dump_to_file", "-overwrite", dump.toString())
                    .start()
                    .onExit()
                    .orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                    .join();
            return Files.readString(dump);
        } catch (IOException | CompletionException e) {
            return "the threads cannot be shown: " + e;
        }
    }

    private Process started() {
        return Objects.requireNonNull(process, () -> "the server of " + log + " was never started");
    }
}
