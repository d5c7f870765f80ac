package io.gokafka.api.security;

import java.util.Optional;

/**
 * Selects ACLs. An empty component matches anything, and any other must equal that component of the {@link Acl}.
 *
 * @param patterns how the name is compared
 */
public record AclFilter(
        Optional<String> principal,
        Optional<String> host,
        Optional<Boolean> allows,
        Optional<Operation> operation,
        Optional<ResourceType> type,
        Optional<String> name,
        Patterns patterns) {
    /** Selects every rule. */
    public static final AclFilter ALL = new AclFilter(
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Patterns.ANY);

    /** Which patterns are selected. */
    public enum Patterns {
        /** Literal and prefixed patterns with exactly this name. */
        ANY,
        /** Literal patterns with exactly this name. */
        LITERAL,
        /** Prefixed patterns with exactly this name. */
        PREFIXED,
        /** All patterns that cover a resource with this name. */
        MATCH
    }

    /** Selects one rule. */
    public static AclFilter of(Acl acl) {
        return new AclFilter(
                Optional.of(acl.principal()),
                Optional.of(acl.host()),
                Optional.of(acl.allows()),
                Optional.of(acl.operation()),
                Optional.of(acl.type()),
                Optional.of(acl.name()),
                acl.prefixed() ? Patterns.PREFIXED : Patterns.LITERAL);
    }

    /** Whether a rule is selected. */
    public boolean selects(Acl acl) {
        return fits(principal, acl.principal())
                && fits(host, acl.host())
                && fits(allows, acl.allows())
                && fits(operation, acl.operation())
                && fits(type, acl.type())
                && selectsPattern(acl);
    }

    private boolean selectsPattern(Acl acl) {
        return switch (patterns) {
            case ANY -> fits(name, acl.name());
            case LITERAL -> !acl.prefixed() && fits(name, acl.name());
            case PREFIXED -> acl.prefixed() && fits(name, acl.name());
            case MATCH -> name.isEmpty() || acl.covers(name.get());
        };
    }

    private static <T> boolean fits(Optional<T> wanted, T actual) {
        return wanted.isEmpty() || wanted.get().equals(actual);
    }
}
