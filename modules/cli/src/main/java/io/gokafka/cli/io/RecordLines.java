package io.gokafka.cli.io;

import io.gokafka.cli.error.CliException;
import io.gokafka.common.text.InvalidTextException;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Splits lines into keys and values. In text, trailing empty lines are skipped. All blank lines are skipped if there are keys, or if the
 * first line is a JSON object or array. Not thread-safe.
 */
public final class RecordLines {

    private final Lines lines;
    private final Form form;
    private final Consumer<String> notes;
    private boolean hasNotedBlank;
    private boolean anyText;
    private boolean isJsonLines;
    private boolean isResumed;
    private long blanks;
    private long number;
    private @Nullable Line held;
    private byte @Nullable [] readAhead;

    /**
     * How to interpret lines.
     *
     * @param source the input's name, for messages
     * @param separator the bytes between key and value; empty if each line is a value
     * @param raw whether to keep every byte and line unchanged
     * @param isTyped whether a person is typing the lines, and expects each to be sent immediately
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    public record Form(String source, Optional<byte[]> separator, boolean raw, boolean isTyped) {}

    /**
     * Reads from a stream.
     *
     * @param notes receives notes about lines that may be interpreted unexpectedly
     */
    public RecordLines(InputStream in, Form form, Consumer<String> notes) {
        this.form = form;
        this.notes = notes;
        try {
            lines = form.raw() ? new RawLines(in) : new TextLines(in, form.source());
        } catch (IOException e) {
            throw unreadable(e);
        }
    }

    /**
     * A line.
     *
     * @param number its number, starting at 1
     * @param key the bytes before the first separator; null without a separator
     * @param value the rest
     */
    @SuppressWarnings("ArrayRecordComponent") // a short-lived pair, never compared
    public record Line(long number, byte @Nullable [] key, byte[] value) {}

    /** The number of the last line read, starting at 1. */
    public long number() {
        return number;
    }

    /**
     * Skips all lines before this one.
     *
     * @throws CliException if the input is too short
     */
    public void skipTo(long first) {
        isResumed = first > 1;
        while (number < first - 1) {
            if (read() == null) {
                throw CliException.failed("there is no line " + first + " in " + form.source() + " (line count: "
                        + number + "); nothing was written");
            }
        }
    }

    /**
     * Returns the next line, or null at the end.
     *
     * @throws CliException if it is unreadable, has no separator or starts a multiline JSON document
     */
    public @Nullable Line next() {
        if (held == null) {
            held = nextWithText();
        }
        if (held != null && blanks > 0) {
            return new Line(held.number() - blanks--, null, new byte[0]);
        }
        Line next = held;
        held = null;
        return next;
    }

    /** Counts the empty lines that it skips, which are records only if something follows them or the input has nothing else. */
    private @Nullable Line nextWithText() {
        long first = number + 1;
        byte @Nullable [] line = read();
        while (line != null && isSkipped(line)) {
            blanks += form.separator().isPresent() || isJsonLines ? 0 : 1;
            line = read();
        }
        if (line == null) {
            return null;
        }
        if (!form.raw() && !form.isTyped()) {
            inspect(line, first);
        }
        anyText |= line.length > 0;
        byte[] text = line;
        return form.separator().map(between -> split(text, between)).orElseGet(() -> new Line(number, null, text));
    }

    private void inspect(byte[] line, long firstRead) {
        if (!anyText) {
            inspectFirst(line);
        }

        if (!hasNotedBlank && isJsonLines && firstRead < number) {
            hasNotedBlank = true;
            notes.accept(at(firstRead) + " is blank; blank lines between JSON lines are skipped unless you pass --raw");
        }
        if (!hasNotedBlank && line.length > 0 && form.separator().isEmpty() && isBlank(line)) {
            hasNotedBlank = true;
            notes.accept(at(number) + " contains only whitespace; such lines are still written as records");
        }
    }

    /** A single broken JSON line may be a test for a consumer, so it counts as a document only if the next line continues it. */
    private void inspectFirst(byte[] line) {
        JsonText json = JsonText.of(line);
        isJsonLines = json == JsonText.WHOLE && form.separator().isEmpty();
        if (json != JsonText.BEGINNING || isResumed) {
            return;
        }
        readAhead = readFromStream();
        if (readAhead != null && JsonText.of(joined(line, readAhead)) != JsonText.NONE) {
            throw CliException.failed(
                    at(number)
                            + " starts a multi-line JSON document, but each line would become a record; use jq -c '.[]' for one line per array element, jq -c . for one line per document, or --raw to send the lines as they are");
        }
    }

    private static byte[] joined(byte[] first, byte[] second) {
        byte[] both = Arrays.copyOf(first, first.length + second.length + 2);
        both[first.length] = '\n';
        System.arraycopy(second, 0, both, first.length + 1, second.length);
        both[both.length - 1] = '\n';
        return both;
    }

    private boolean isSkipped(byte[] line) {
        if (form.raw()) {
            return false;
        }
        return form.separator()
                .map(between -> isBlank(line) && indexOf(line, between) < 0)
                .orElse(isJsonLines ? isBlank(line) : line.length == 0 && anyText);
    }

    private static boolean isBlank(byte[] line) {
        for (byte b : line) {
            if (b != ' ' && b != '\t') {
                return false;
            }
        }
        return true;
    }

    private byte @Nullable [] read() {
        byte @Nullable [] line;
        try {
            line = readAhead == null ? readFromStream() : readAhead;
        } catch (CliException e) {
            number += 1 - blanks; // the first line that has not been returned, from which the user can resume
            throw e;
        }
        readAhead = null;
        number += line == null ? 0 : 1;
        return line;
    }

    private byte @Nullable [] readFromStream() {
        try {
            return lines.next();
        } catch (IOException e) {
            throw unreadable(e);
        }
    }

    private CliException unreadable(IOException e) {
        return CliException.failed(
                e instanceof InvalidTextException
                        ? e.getMessage() + ", or use --raw to send its bytes unchanged"
                        : "cannot read " + form.source() + ": " + e.getMessage(),
                e);
    }

    private Line split(byte[] line, byte[] between) {
        int at = indexOf(line, between);
        if (at < 0) {
            throw CliException.failed(
                    at(number) + " has no key separator; with --key-separator, each line must be KEY SEPARATOR VALUE");
        }
        return new Line(number, Arrays.copyOf(line, at), Arrays.copyOfRange(line, at + between.length, line.length));
    }

    private String at(long line) {
        return "line " + line + " of " + form.source();
    }

    private static int indexOf(byte[] line, byte[] sought) {
        for (int i = 0; i + sought.length <= line.length; i++) {
            if (Arrays.equals(line, i, i + sought.length, sought, 0, sought.length)) {
                return i;
            }
        }
        return -1;
    }
}
