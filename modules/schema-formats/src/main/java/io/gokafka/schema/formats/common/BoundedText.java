package io.gokafka.schema.formats.common;

import java.io.Writer;

/** Collects a record's JSON, and refuses the record when the text gets too long. A few bytes can stand for much text. */
public final class BoundedText extends Writer {
    private final StringBuilder text = new StringBuilder();

    /** An empty text. */
    public BoundedText() {}

    @Override
    public void write(char[] characters, int offset, int length) {
        Records.checkLength((long) text.length() + length);
        text.append(characters, offset, length);
    }

    @Override
    public void flush() {}

    @Override
    public void close() {}

    @Override
    public String toString() {
        return text.toString();
    }
}
