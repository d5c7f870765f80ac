package io.gokafka.api.security;

/**
 * A rule that allows or denies an operation, like an ACL binding in Apache Kafka. A deny rule overrides all allow rules.
 *
 * @param principal {@code User:NAME}, {@code User:*} for all users, or {@code Group:NAME} for OAuth tokens that name this group
 * @param host the client's IP address, or {@code *}
 * @param allows true to allow, false to deny
 * @param operation the operation that is allowed or denied
 * @param type the kind of resource
 * @param name the resource's name or name prefix; {@code *} matches all resources unless the rule is prefixed
 * @param prefixed whether the rule applies to all names that start with {@code name}
 */
public record Acl(
        String principal,
        String host,
        boolean allows,
        Operation operation,
        ResourceType type,
        String name,
        boolean prefixed) {
    /** The wildcard for all users, hosts or names. */
    public static final String ANY = "*";

    /** The prefix of a user principal. */
    public static final String USER = "User:";

    /** The prefix of a principal that is an identity provider group. */
    public static final String GROUP = "Group:";

    /**
     * Creates a rule that allows an operation from all hosts.
     *
     * @param user a user's name, or {@code *}
     * @param pattern a name, {@code *}, or a prefix followed by {@code *}
     */
    public static Acl allow(String user, Operation operation, ResourceType type, String pattern) {
        boolean prefixed = pattern.length() > 1 && pattern.endsWith(ANY);
        String name = prefixed ? pattern.substring(0, pattern.length() - 1) : pattern;
        return new Acl(USER + user, ANY, true, operation, type, name, prefixed);
    }

    /** A copy for another principal, such as {@code Group:billing}. */
    public Acl withPrincipal(String other) {
        return new Acl(other, host, allows, operation, type, name, prefixed);
    }

    /** A copy that applies only to one IP address. */
    public Acl from(String address) {
        return new Acl(principal, address, allows, operation, type, name, prefixed);
    }

    /** A copy that denies the operation. */
    public Acl denied() {
        return new Acl(principal, host, false, operation, type, name, prefixed);
    }

    /** Whether the rule applies to the resource of its type with this name. */
    public boolean covers(String resource) {
        return prefixed ? resource.startsWith(name) : name.equals(ANY) || name.equals(resource);
    }

    /** The name, followed by {@code *} if the rule is prefixed. */
    public String pattern() {
        return prefixed ? name + ANY : name;
    }

    /** A human-readable form, such as {@code allow User:billing read on topic 'orders*'}. */
    @Override
    public String toString() {
        return (allows ? "allow " : "deny ") + principal + " " + new Right(operation, type, pattern())
                + (host.equals(ANY) ? "" : " from " + host);
    }
}
