package io.gokafka.cli.work;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A running command and the processes that it starts. Its pipes have threads of their own, because the command may never read its input,
 * and a background process may keep both open after it has exited. Only one thread may call the methods.
 */
final class JobProcess {
    /** Enough for a reason in characters of any size. */
    private static final int TAIL_BYTES = 4 << 10;

    /** How long the last of the standard error may take to arrive after the command has exited. */
    private static final Duration LAST_ERRORS = Duration.ofMillis(250);

    private static final Duration STOP_CHECK = Duration.ofMillis(20);
    private static final int MAX_KILL_ROUNDS = 50;

    // Positions in /proc/PID/stat, after the program's name.
    private static final int STATE = 0;
    private static final int SESSION = 3;

    private final Process process;
    private final Thread errors;
    private volatile byte[] tail = {};

    JobProcess(Process process, byte @Nullable [] input, PrintStream err) {
        this.process = process;
        Thread.ofPlatform().name("job-input").daemon().start(() -> write(input));
        errors = Thread.ofPlatform().name("job-errors").daemon().start(() -> copyErrors(err));
    }

    private void write(byte @Nullable [] input) {
        try (OutputStream in = process.getOutputStream()) {
            if (input != null) {
                in.write(input);
            }
        } catch (IOException _) {
            // A command need not read its input.
        }
    }

    private void copyErrors(PrintStream err) {
        byte[] buffer = new byte[TAIL_BYTES];
        try (InputStream in = process.getErrorStream()) {
            for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
                byte[] before = tail;
                int kept = Math.min(before.length, TAIL_BYTES - count);
                byte[] after = Arrays.copyOfRange(before, before.length - kept, before.length + count);
                System.arraycopy(buffer, 0, after, kept, count);
                tail = after;
                err.write(buffer, 0, count);
                err.flush();
            }
        } catch (IOException _) {
            // Java closes the pipe once the command has exited.
        }
    }

    long pid() {
        return process.pid();
    }

    /** Whether the command exited within this time. */
    boolean awaitExit(Duration time) throws InterruptedException {
        if (!process.waitFor(time)) {
            return false;
        }
        var _ = errors.join(LAST_ERRORS);
        return true;
    }

    /** 128 plus the signal's number if the command was killed. */
    int exitCode() {
        return process.exitValue();
    }

    /** The end of the standard error, in at most this many characters. */
    String lastErrors(int maxLength) {
        String text = new String(tail, StandardCharsets.UTF_8).strip();
        int start = Math.max(0, text.length() - maxLength);
        return text.substring(
                start < text.length() && Character.isLowSurrogate(text.charAt(start)) ? start + 1 : start);
    }

    /** Sends SIGTERM to all its processes, and SIGKILL to those that remain when their time is up. */
    void stop(BooleanSupplier isTimeUp) throws InterruptedException {
        Set<ProcessHandle> all = new LinkedHashSet<>(List.of(process.toHandle()));
        update(all);
        all.forEach(ProcessHandle::destroy);
        while (!isTimeUp.getAsBoolean() && (all.stream().anyMatch(JobProcess::isRunning) || update(all))) {
            Thread.sleep(STOP_CHECK);
        }
        // A process can fork while it is being killed.
        for (int round = 0; round < MAX_KILL_ROUNDS && update(all); round++) {
            all.forEach(ProcessHandle::destroyForcibly);
            Thread.sleep(STOP_CHECK);
        }
        var _ = errors.join(LAST_ERRORS);
    }

    /** Adds new processes, removes those that have exited, and returns whether any remain. Orphans are found by their session. */
    private boolean update(Set<ProcessHandle> all) {
        List.copyOf(all).stream()
                .filter(ProcessHandle::isAlive)
                .flatMap(ProcessHandle::descendants)
                .forEach(all::add);
        String session = Long.toString(process.pid());
        ProcessHandle.allProcesses()
                .filter(each -> status(each, SESSION).equals(session))
                .forEach(all::add);
        all.removeIf(each -> !isRunning(each));
        return !all.isEmpty();
    }

    /** In a container, nothing may ever reap an orphan. */
    private static boolean isRunning(ProcessHandle process) {
        return process.isAlive() && !status(process, STATE).equals("Z");
    }

    /** Empty if the process is gone, or the system is not Linux. */
    private static String status(ProcessHandle process, int field) {
        try {
            String line = Files.readString(Path.of("/proc/" + process.pid() + "/stat"), StandardCharsets.ISO_8859_1);
            String[] fields = line.substring(line.lastIndexOf(')') + 1).strip().split(" ", -1);
            return field < fields.length ? fields[field] : "";
        } catch (IOException _) {
            return "";
        }
    }
}
