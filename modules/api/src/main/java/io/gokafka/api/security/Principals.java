package io.gokafka.api.security;

/** Converts between ACL principals and the short form used in commands, files and the console. All methods are pure. */
public final class Principals {
    private Principals() {}

    /** Parses a short form. {@code Group:NAME} and {@code User:NAME} are returned unchanged, and any other text is a user name. */
    public static String parse(String text) {
        return hasType(text) ? text : Acl.USER + text;
    }

    /** The shortest text that {@link #parse} reads as this principal, so {@code User:Group:x} keeps its {@code User:}. */
    public static String shortForm(String principal) {
        return principal.startsWith(Acl.USER) && !hasType(nameOf(principal)) ? nameOf(principal) : principal;
    }

    /** Whether a principal, or its short form, is an identity provider group. */
    public static boolean isGroup(String principal) {
        return principal.startsWith(Acl.GROUP);
    }

    /** The name of the user or group, from a principal or its short form. */
    public static String nameOf(String principal) {
        return hasType(principal) ? principal.substring(principal.indexOf(':') + 1) : principal;
    }

    private static boolean hasType(String text) {
        return text.startsWith(Acl.USER) || isGroup(text);
    }
}
