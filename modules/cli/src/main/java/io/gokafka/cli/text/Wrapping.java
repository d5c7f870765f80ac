package io.gokafka.cli.text;

import java.util.List;

/** Wraps the help text. Pure. */
public final class Wrapping {
    /** The maximum line width, unless a single word is longer. */
    public static final int WIDTH = 100;

    private static final String CONTINUED = " \\";
    private static final String COMMENT = " # ";

    private Wrapping() {}

    /** Wraps text after a label, with a hanging indent. */
    public static String hanging(String label, String text) {
        return lines(label, List.of(text.split(" ")), " ".repeat(label.length()), "");
    }

    /** Wraps a command line before its flags, so that it can still be pasted. A comment moves above the line. */
    public static String command(String indent, String line) {
        int comment = line.indexOf(COMMENT);
        if (comment >= 0) {
            return indent + line.substring(comment + 1) + "\n" + command(indent, line.substring(0, comment));
        }
        return lines(indent, List.of(line.split(" (?=--)")), indent + "    ", CONTINUED);
    }

    private static String lines(String label, List<String> pieces, String indent, String ending) {
        StringBuilder text = new StringBuilder(label).append(pieces.getFirst());
        int lineStart = 0;
        for (String piece : pieces.subList(1, pieces.size())) {
            if (text.length() - lineStart + 1 + piece.length() + ending.length() > WIDTH) {
                lineStart = text.append(ending).append('\n').length();
                text.append(indent);
            } else {
                text.append(' ');
            }
            text.append(piece);
        }
        return text.append('\n').toString();
    }
}
