package io.gokafka.broker.text;

/**
 * Sanitizes client-supplied text, such as group names, member names and reasons, for logs and error messages. The result stays on one line,
 * has no terminal control characters and is limited in length.
 */
public final class Printable {
    /** Messages quote more than one name, and some transports carry them in headers. */
    private static final int MAX_MESSAGE = 1_000;

    private static final int MAX_TEXT = 256;

    private Printable() {}

    /** Sanitizes a name or a reason. */
    public static String text(String text) {
        return printable(text, MAX_TEXT);
    }

    /** Sanitizes a message that may quote names. */
    public static String message(String message) {
        return printable(message, MAX_MESSAGE);
    }

    /** Sanitizes text without truncating it. */
    public static String whole(String text) {
        return printable(text, Integer.MAX_VALUE);
    }

    private static String printable(String text, int maxLength) {
        if (text.length() <= maxLength && text.codePoints().noneMatch(Printable::isControl)) {
            return text;
        }
        StringBuilder shown = new StringBuilder();
        text.codePoints().limit(maxLength).forEach(c -> {
            if (!isControl(c)) {
                shown.appendCodePoint(c);
            } else if (Character.isBmpCodePoint(c)) {
                shown.append("\\u%04x".formatted(c));
            } else {
                shown.append("\\u{%x}".formatted(c));
            }
        });
        return text.length() <= 2L * maxLength && text.codePointCount(0, text.length()) <= maxLength
                ? shown.toString()
                : shown.append("...").toString();
    }

    private static boolean isControl(int codePoint) {
        return switch (Character.getType(codePoint)) {
            case Character.CONTROL,
                    Character.FORMAT,
                    Character.LINE_SEPARATOR,
                    Character.PARAGRAPH_SEPARATOR,
                    Character.SURROGATE,
                    Character.UNASSIGNED -> true;
            default -> false;
        };
    }
}
