package io.gokafka.common.text;

import java.util.Arrays;
import java.util.HexFormat;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * Escapes the characters that a terminal would act on rather than display: control characters, line and paragraph separators, and
 * invisible marks such as those that reverse the text direction. The joiners used in some scripts and in emoji are kept.
 */
public final class TerminalText {
    private TerminalText() {}

    /** Replaces each such character with an escape like {@code \\u202e}. */
    public static String printable(String text) {
        if (text.chars().allMatch(c -> c >= ' ' && c < 0x7f)) {
            return text;
        }
        StringBuilder shown = new StringBuilder();
        text.codePoints().forEach(c -> {
            if (needsEscape(c)) {
                shown.append(String.format(Locale.ROOT, "\\u%04x", c));
            } else {
                shown.appendCodePoint(c);
            }
        });
        return shown.toString();
    }

    /** Like {@link #printable}, but keeps line feeds. */
    public static String printableLines(String text) {
        return Arrays.stream(text.split("\n", -1)).map(TerminalText::printable).collect(Collectors.joining("\n"));
    }

    /**
     * Escapes what a JSON serializer leaves alone, without changing the document's value. That includes lone surrogates, which cannot be
     * encoded in UTF-8.
     */
    public static String escapeJson(String json) {
        StringBuilder safe = new StringBuilder();
        int copied = 0;
        for (int i = 0; i < json.length(); i++) {
            char c = json.charAt(i);
            if (c >= 0x7f && Character.isSupplementaryCodePoint(json.codePointAt(i))) {
                i++;
            } else if (c >= 0x7f && needsEscape(c)) {
                safe.append(json, copied, i).append("\\u").append(HexFormat.of().toHexDigits(c));
                copied = i + 1;
            }
        }
        return copied == 0 ? json : safe.append(json, copied, json.length()).toString();
    }

    private static boolean needsEscape(int c) {
        return switch (Character.getType(c)) {
            case Character.CONTROL, Character.LINE_SEPARATOR, Character.PARAGRAPH_SEPARATOR, Character.SURROGATE ->
                true;
            case Character.FORMAT -> c != 0x200c && c != 0x200d;
            default -> false;
        };
    }
}
