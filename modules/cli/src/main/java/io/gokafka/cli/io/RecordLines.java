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
 * Lines as keys and values. In text, empty lines at the end are no records. With keys, or where the first line is a JSON object or array,
 * blank lines are no records anywhere. For one thread.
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
     * How records stand in lines.
     *
     * @param source what is read, for messages
     * @param separator what stands between key and value; empty: lines are values
     * @param raw whether all bytes and lines count as they are
     * @param isTyped whether a person types the lines, and expects each to be written at once
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    public record Form(String source, Optional<byte[]> separator, boolean raw, boolean isTyped) {}

    /**
     * Lines of a stream.
     *
     * @param notes is told of lines that the user may not expect to be read in this way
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
     * @param number its number, from 1
     * @param key what stands before the first separator; null without one
     * @param value the rest
     */
    @SuppressWarnings("ArrayRecordComponent") // a short-lived pair, never compared
    public record Line(long number, byte @Nullable [] key, byte[] value) {}

    /** The number of the line that was read last, from 1. */
    public long number() {
        return number;
    }

    /**
     * Passes over all lines before one.
     *
     * @throws CliException when there are fewer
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
     * The next one, null at the end.
     *
     * @throws CliException when it cannot be read, has no separator, or begins a JSON document of several lines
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

    /** Counts the empty lines before it: they are records only if something follows them, or if there is nothing else. */
    private @Nullable Line nextWithText() {
        long first = number + 1;
        byte @Nullable [] line = read();
        while (line != null && isPassedOver(line)) {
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

    /** One broken JSON line may be a test of a consumer. So a document counts only if the next line continues it. */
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

    private boolean isPassedOver(byte[] line) {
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
