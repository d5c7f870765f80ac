package io.gokafka.cli.text;

/** The backslash escapes in separators and templates, which the shell passes through uninterpreted. */
final class Escapes {
    private Escapes() {}

    /**
     * The character for an escape.
     *
     * @throws IllegalArgumentException with the valid escapes, if it is unknown
     */
    static char of(char c) {
        return switch (c) {
            case 't' -> '\t';
            case 'n' -> '\n';
            case 'r' -> '\r';
            case '0' -> '\0';
            case '\\' -> '\\';
            default ->
                throw new IllegalArgumentException("'\\" + c + "' is not a valid escape; use \\t \\n \\r \\0 or \\\\");
        };
    }
}
