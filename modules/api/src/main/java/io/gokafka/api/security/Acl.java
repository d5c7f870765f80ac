package io.gokafka.api.security;

/**
 * A rule that allows or denies an operation, as an ACL binding of Apache Kafka. A rule that denies wins over all that allow.
 *
 * @param principal {@code User:NAME}, {@code User:*} for all users, or {@code Group:NAME} for the OAuth tokens that name this group
 * @param host the client's IP address, or {@code *}
 * @param allows false when the rule denies
 * @param operation what is allowed or denied
 * @param type the kind of resource
 * @param name the resource's name, or its beginning; {@code *} for all when not prefixed
 * @param prefixed whether the rule is about all names that begin with {@code name}
 */
public record Acl(
        String principal,
        String host,
        boolean allows,
        Operation operation,
        ResourceType type,
        String name,
        boolean prefixed) {
    /** Stands for all users, hosts or names. */
    public static final String ANY = "*";

    /** What stands before a user's name in a principal. */
    public static final String USER = "User:";

    /** What stands before the name of a group of the identity provider in a principal. */
    public static final String GROUP = "Group:";

    /**
     * A rule that allows something from all hosts.
     *
     * @param user a user's name, or {@code *}
     * @param pattern a name, {@code *}, or the beginning of names with {@code *} behind it
     */
    public static Acl allow(String user, Operation operation, ResourceType type, String pattern) {
        boolean prefixed = pattern.length() > 1 && pattern.endsWith(ANY);
        String name = prefixed ? pattern.substring(0, pattern.length() - 1) : pattern;
        return new Acl(USER + user, ANY, true, operation, type, name, prefixed);
    }

    /** The same rule for another principal, such as {@code Group:billing}. */
    public Acl withPrincipal(String other) {
        return new Acl(other, host, allows, operation, type, name, prefixed);
    }

    /** The same rule for one IP address. */
    public Acl from(String address) {
        return new Acl(principal, address, allows, operation, type, name, prefixed);
    }

    /** The rule that denies the same. */
    public Acl denied() {
        return new Acl(principal, host, false, operation, type, name, prefixed);
    }

    /** Whether the rule is about a resource of its type with this name. */
    public boolean covers(String resource) {
        return prefixed ? resource.startsWith(name) : name.equals(ANY) || name.equals(resource);
    }

    /** The name, with {@code *} behind it when the rule is prefixed. */
    public String pattern() {
        return prefixed ? name + ANY : name;
    }

    /** For people: {@code allow User:billing read on topic 'orders*'}. */
    @Override
    public String toString() {
        return (allows ? "allow " : "deny ") + principal + " " + new Right(operation, type, pattern())
                + (host.equals(ANY) ? "" : " from " + host);
    }
}
