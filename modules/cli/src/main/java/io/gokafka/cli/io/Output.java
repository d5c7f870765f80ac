package io.gokafka.cli.io;

import io.gokafka.cli.error.CliException;
import java.io.BufferedOutputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.function.BooleanSupplier;

/**
 * Buffered standard output, with text in UTF-8. Unlike {@link java.io.PrintStream}, it does not swallow errors, because a command must not
 * report success when the disk is full, or keep running after its reader has exited.
 *
 * <p>Not thread-safe.
 */
public final class Output {
    private static final int BUFFER_BYTES = 128 << 10;

    private final OutputStream out;
    private final BooleanSupplier isPipe;
    private boolean hasLostReader;

    /** Wraps an unbuffered stream that is not a pipe. */
    public Output(OutputStream out) {
        this(out, () -> false);
    }

    private Output(OutputStream out, BooleanSupplier isPipe) {
        this.out = new BufferedOutputStream(out, BUFFER_BYTES);
        this.isPipe = isPipe;
    }

    /** This process's standard output. {@code System.out} would hide a broken pipe or a full disk. */
    public static Output ofProcess() {
        return new Output(new FileOutputStream(FileDescriptor.out), StandardStreams::isOutputPipe);
    }

    /** Whether another program may be reading the output, in which case a successful write does not mean that it was processed. */
    public boolean isPipe() {
        return isPipe.getAsBoolean();
    }

    /** Writes bytes unchanged. */
    public void bytes(byte[] bytes) {
        try {
            out.write(bytes);
        } catch (IOException e) {
            throw failure(e);
        }
    }

    /** Writes one byte. */
    public void octet(int octet) {
        try {
            out.write(octet);
        } catch (IOException e) {
            throw failure(e);
        }
    }

    /** Writes text. */
    public void text(String text) {
        bytes(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Writes text and a line feed. */
    public void line(String text) {
        text(text);
        octet('\n');
    }

    /** Flushes the buffer. Does nothing after a {@link BrokenPipeException}, so that a command that continues keeps its exit code. */
    public void flush() {
        if (hasLostReader) {
            return;
        }
        try {
            out.flush();
        } catch (IOException e) {
            throw failure(e);
        }
    }

    private RuntimeException failure(IOException e) {
        String reason = String.valueOf(e.getMessage());
        if (StandardStreams.isBrokenPipe(reason)) {
            hasLostReader = true;
            return new BrokenPipeException(e);
        }
        return CliException.failed("cannot write to standard output: " + reason, e);
    }
}
