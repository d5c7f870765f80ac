package io.gokafka.cli.command.records;

import com.beust.jcommander.Parameter;
import io.gokafka.cli.error.CliException;
import io.gokafka.cli.io.RecordLines;
import io.gokafka.cli.io.Terminal;
import io.gokafka.cli.text.Texts;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The flags that control how lines become records. */
final class LineOptions {
    /** A file up to this size is validated before anything is written, so that an invalid line does no harm. */
    private static final long CHECKED_BYTES = 64 << 20;

    @Parameter(
            names = "--file",
            order = 3,
            placeholder = "FILE",
            description = "Read records from this file, one per line, instead of standard input")
    private @Nullable Path file;

    @Parameter(
            names = "--key-separator",
            order = 5,
            placeholder = "TEXT",
            description = "Separator between the key and value on each line; \\t is a tab")
    private @Nullable String keySeparator;

    @Parameter(
            names = "--raw",
            order = 8,
            description =
                    "Send each line's bytes unchanged, including binary data, byte order marks, carriage returns and trailing blank lines")
    private boolean raw;

    @Parameter(
            names = "--from-line",
            order = 9,
            placeholder = "N",
            description = "Start at this line, to resume after a failure (default 1)")
    private @Nullable Long fromLine;

    @Parameter(
            names = "--input",
            order = 10,
            placeholder = "text|json",
            description =
                    "Line format: a plain value, or a record with key, headers and timestamp as printed by 'consume --output json' (default text)")
    private @Nullable Input input;

    @Parameter(
            names = "--keep-partitions",
            order = 11,
            description = "With --input json, write each record to the partition specified in its line")
    private boolean keepsPartitions;

    @Parameter(
            names = "--tombstone",
            order = 5,
            description =
                    "Write a null value for --key, which deletes the key in a compacted topic; without --key, read one key per line")
    private boolean tombstone;

    /** The format of a line. */
    enum Input {
        TEXT,
        JSON
    }

    boolean isTombstone() {
        return tombstone;
    }

    boolean isJson() {
        return input == Input.JSON;
    }

    /** Whether the user left the line format at its default. */
    boolean isInputDefault() {
        return input == null && !raw && keySeparator == null;
    }

    boolean keepsPartitions() {
        return keepsPartitions;
    }

    /** The input's name, for messages. */
    String source() {
        return file == null ? "standard input" : file.toString();
    }

    boolean hasFile() {
        return file != null;
    }

    boolean hasKeys() {
        return keySeparator != null;
    }

    /** Rejects other sources of keys and values with {@code --tombstone}. */
    void checkTombstone(boolean hasKey, boolean hasValue) {
        if (hasValue || hasKeys() || isJson()) {
            throw CliException.usage(
                    "--tombstone cannot be used with VALUE, --key-separator or --input json; specify --key KEY or one key per line");
        }
        if (hasKey && hasFile()) {
            throw CliException.usage("--tombstone takes its keys from --key or --file, not both");
        }
    }

    /** Rejects the flags that do not apply when the value is an argument. */
    void checkUnused() {
        if (file != null) {
            throw CliException.usage("specify a value or --file, not both");
        }
        if (keySeparator != null) {
            throw CliException.usage(
                    "--key-separator applies only when reading from a file or standard input; use --key KEY instead");
        }
        if (raw || fromLine != null) {
            throw CliException.usage("--raw and --from-line apply only when reading from a file or standard input");
        }
        if (isJson() || keepsPartitions) {
            throw CliException.usage(
                    "--input json and --keep-partitions apply only when reading from a file or standard input");
        }
    }

    /** Rejects conflicting flags and a missing file. */
    void check() throws IOException {
        if (isJson() && (keySeparator != null || raw)) {
            throw CliException.usage(
                    "--input json defines its own keys and encoding, so it cannot be used with --key-separator or --raw");
        }
        if (keepsPartitions && !isJson()) {
            throw CliException.usage("--keep-partitions requires --input json");
        }
        if (fromLine != null && fromLine < 1) {
            throw CliException.usage("--from-line must be at least 1, not " + fromLine);
        }
        separator();
        if (file != null && !Files.exists(file)) {
            throw new NoSuchFileException(file.toString());
        }
        if (file != null && Files.isDirectory(file)) {
            throw CliException.failed(file + " is a directory, not a file");
        }
    }

    /** Whether the input can be read twice, and is small enough to do so. */
    boolean canBeCheckedFirst() throws IOException {
        return file != null && Files.isRegularFile(file) && Files.size(file) <= CHECKED_BYTES;
    }

    /** Opens the lines, skipping to {@code --from-line}. */
    RecordLines open(InputStream in, boolean isTyped, Consumer<String> notes) {
        RecordLines lines = new RecordLines(in, new RecordLines.Form(source(), separator(), raw, isTyped), notes);
        lines.skipTo(fromLine == null ? 1 : fromLine);
        return lines;
    }

    InputStream stream(Terminal terminal) throws IOException {
        return file == null ? terminal.in() : Files.newInputStream(file);
    }

    /** The fraction of {@link #stream} that has been read, or 0 if its size is unknown. */
    double partRead(InputStream in) {
        try {
            int left = file == null || !Files.isRegularFile(file) ? 0 : in.available(); // capped at 2 GiB
            return file == null || left == 0 || left == Integer.MAX_VALUE ? 0 : 1 - (double) left / Files.size(file);
        } catch (IOException _) {
            return 0; // only the estimate is lost
        }
    }

    private Optional<byte[]> separator() {
        if (keySeparator == null) {
            return Optional.empty();
        }
        try {
            byte[] bytes = Texts.unescaped(keySeparator).getBytes(StandardCharsets.UTF_8);
            if (bytes.length > 0) {
                return Optional.of(bytes);
            }
        } catch (IllegalArgumentException e) {
            throw CliException.usage("--key-separator: " + e.getMessage());
        }
        throw CliException.usage("--key-separator must not be empty");
    }
}
