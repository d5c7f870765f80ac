package io.gokafka.cli.io;

import java.io.Console;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** What the platform reports about this process's standard streams. */
final class StandardStreams {
    /** The launcher lists the descriptors that are terminals, as in {@code 02}. */
    private static final String TERMINALS_PROPERTY = "gokafka.terminals";

    /** The error messages of Unix, and of Windows in English. */
    private static final List<String> BROKEN_PIPE_MESSAGES =
            List.of("Broken pipe", "The pipe is being closed", "The pipe has been ended");

    // The file types of stat(2).
    private static final int S_IFMT = 0xF000;
    private static final int S_IFIFO = 0x1000;
    private static final int S_IFSOCK = 0xC000;

    private StandardStreams() {}

    /** Without the launcher's list, as on Windows, Java knows only whether input and output are both a terminal. */
    @SuppressWarnings("SystemConsoleNull") // in Java 25, a process without a terminal has no console
    static boolean isTerminal(int descriptor) {
        String terminals = System.getProperty(TERMINALS_PROPERTY);
        if (terminals != null) {
            return terminals.contains(Integer.toString(descriptor));
        }
        Console console = System.console();
        return console != null && console.isTerminal();
    }

    /** Whether standard input is known to be {@code /dev/null}. */
    static boolean hasNoInput() {
        try {
            return Files.isSameFile(Path.of("/dev/fd/0"), Path.of("/dev/null"));
        } catch (IOException _) {
            return false; // Windows has neither file, so the input may have data
        }
    }

    /** Whether standard output is a pipe, or a socket, which ksh and Node.js use instead. */
    static boolean isOutputPipe() {
        try {
            int type = (int) Files.getAttribute(Path.of("/dev/fd/1"), "unix:mode") & S_IFMT;
            return type == S_IFIFO || type == S_IFSOCK;
        } catch (IOException | UnsupportedOperationException _) {
            return !isTerminal(1); // on Windows, Java cannot tell a pipe from a file
        }
    }

    /** Whether a write error's message indicates a broken pipe. */
    static boolean isBrokenPipe(String message) {
        return BROKEN_PIPE_MESSAGES.stream().anyMatch(message::contains);
    }
}
