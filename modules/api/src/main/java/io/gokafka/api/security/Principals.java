package io.gokafka.api.security;

/** The principals of ACLs, and the short form in which commands, files and the console write them. Pure. */
public final class Principals {
    private Principals() {}

    /** Reads a short form. {@code Group:NAME} and {@code User:NAME} stay as they are, and any other text is a user's name. */
    public static String parse(String text) {
        return hasType(text) ? text : Acl.USER + text;
    }

    /** The shortest text that {@link #parse} reads as this principal. So {@code User:Group:x} keeps its {@code User:}. */
    public static String shortForm(String principal) {
        return principal.startsWith(Acl.USER) && !hasType(nameOf(principal)) ? nameOf(principal) : principal;
    }

    /** Whether a principal, or its short form, is a group of the identity provider. */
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
