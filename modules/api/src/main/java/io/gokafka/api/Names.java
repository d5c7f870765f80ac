package io.gokafka.api;

/** Checks names without a regular expression: one is checked for each message between brokers. */
final class Names {
    private Names() {}

    /** Whether a name has 1 to so many of the characters {@code A-Z a-z 0-9 . _ -}. */
    static boolean isPlain(String name, int longest) {
        if (name.isEmpty() || name.length() > longest) {
            return false;
        }
        for (int i = 0; i < name.length(); i++) {
            char c = name.charAt(i);
            if (!isLetterOrDigit(c) && c != '.' && c != '_' && c != '-') {
                return false;
            }
        }
        return true;
    }

    /** Of ASCII. */
    static boolean isLetterOrDigit(char c) {
        return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9');
    }
}
