package io.gokafka.api;

/** Validates names without a regular expression, because a name is checked for every inter-broker message. */
final class Names {
    private Names() {}

    /** Whether a name consists of 1 to {@code maxLength} of the characters {@code A-Z a-z 0-9 . _ -}. */
    static boolean isPlain(String name, int maxLength) {
        if (name.isEmpty() || name.length() > maxLength) {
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

    /** ASCII only. */
    static boolean isLetterOrDigit(char c) {
        return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9');
    }
}
