package io.gokafka.fuzz;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Gives one input to a parser, and applies the rules:
 *
 * <ul>
 *   <li>The parser returns a result or throws one of its named errors. The error has a message, and its cause is no
 *       defect such as an {@code IndexOutOfBoundsException}.
 *   <li>The parser's thread allocates at most 1 MiB, plus 1,000 bytes for each byte of input. A test raises the fixed
 *       part where a parser needs buffers.
 *   <li>The thread uses at most 250 ms of CPU time, plus 2 µs for each byte. A busy machine does not change that time.
 *   <li>Where the format has a writer, the result is the same after it is written and parsed again.
 * </ul>
 *
 * <p>For one platform thread: the JVM measures no virtual threads.
 */
final class Judge<T> {
    static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    /** The kind of a fault that ends a run: each further input with the fault would take long, too. */
    static final String TOO_SLOW = "too much time";

    /** One byte of input may become a few objects. */
    private static final long BYTES_PER_BYTE = 1000;

    private static final long FIXED_NANOS = 250_000_000;
    private static final long NANOS_PER_BYTE = 2_000;

    /** The first run of some code also loads classes, and is interpreted. */
    private static final int MEASUREMENTS = 3;

    private static final List<Class<?>> DEFECTS = List.of(
            IndexOutOfBoundsException.class,
            NullPointerException.class,
            NegativeArraySizeException.class,
            ClassCastException.class,
            Error.class);

    private final Fuzz<T> target;

    Judge(Fuzz<T> target) {
        this.target = target;
    }

    Verdict judge(byte[] input) {
        for (int measurement = 1; ; measurement++) {
            byte[] copy = input.clone();
            long bytes = -THREADS.getCurrentThreadAllocatedBytes();
            long nanos = -THREADS.getCurrentThreadCpuTime();
            T result = null;
            Throwable thrown = null;
            try {
                result = target.parser.parse(copy);
            } catch (Throwable e) {
                thrown = e;
            }
            nanos += THREADS.getCurrentThreadCpuTime();
            bytes += THREADS.getCurrentThreadAllocatedBytes();
            Verdict verdict = thrown != null ? ofThrown(thrown) : ofResult(Optional.ofNullable(result));
            Optional<Verdict> excess = excess(input.length, bytes, nanos);
            if (verdict instanceof Verdict.Fault || excess.isEmpty()) {
                return verdict;
            }
            if (measurement == MEASUREMENTS) {
                return excess.get();
            }
        }
    }

    private Optional<Verdict> excess(int size, long bytes, long nanos) {
        if (bytes > target.fixedBytes + BYTES_PER_BYTE * size) {
            return Optional.of(new Verdict.Fault("too much memory", bytes + " bytes were allocated", null));
        }
        if (nanos > FIXED_NANOS + NANOS_PER_BYTE * size) {
            return Optional.of(new Verdict.Fault(TOO_SLOW, nanos / 1_000_000 + " ms of CPU time", null));
        }
        return Optional.empty();
    }

    private Verdict ofThrown(Throwable thrown) {
        if (target.refusals.stream().noneMatch(refusal -> refusal.isInstance(thrown))) {
            return fault("unnamed error", thrown);
        }
        for (Throwable cause = thrown; cause != null; cause = cause.getCause()) {
            Throwable each = cause;
            if (DEFECTS.stream().anyMatch(defect -> defect.isInstance(each))) {
                return fault("defect behind a named error", each);
            }
        }
        return thrown.getMessage() == null
                ? new Verdict.Fault("error without a message: " + thrown.getClass(), place(thrown), thrown)
                : new Verdict.Refused(place(thrown));
    }

    private Verdict ofResult(Optional<T> result) {
        if (result.isEmpty() || result.get().equals(Optional.empty())) {
            return new Verdict.Refused("no result");
        }
        Fuzz.Writer<T> writer = target.writer;
        if (writer == null) {
            return new Verdict.Accepted();
        }
        try {
            Object first = target.content.apply(result.get());
            Object second = target.content.apply(target.parser.parse(writer.write(result.get())));
            return Values.areEqual(first, second)
                    ? new Verdict.Accepted()
                    : new Verdict.Fault("changed by a round trip", first + " became " + second, null);
        } catch (Throwable e) {
            return fault("failed round trip", e);
        }
    }

    private static Verdict fault(String what, Throwable thrown) {
        // A stack overflows in any method, and the JIT drops the traces of frequent exceptions.
        return new Verdict.Fault(what + ": " + thrown.getClass().getName(), thrown + " at " + place(thrown), thrown);
    }

    private static String place(Throwable thrown) {
        return Arrays.stream(thrown.getStackTrace())
                .filter(frame -> frame.getClassName().startsWith("io.gokafka."))
                .limit(2)
                .map(frame -> frame.getFileName() + ":" + frame.getLineNumber())
                .collect(Collectors.joining(", "));
    }
}
