package io.gokafka.cli.command.security;

import io.gokafka.api.security.Acl;
import io.gokafka.api.security.AclFilter;
import io.gokafka.api.security.Principals;
import io.gokafka.cli.command.shared.Invocation;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Helpers for the user and ACL commands. */
final class AclViews {
    private AclViews() {}

    /** The only positional argument, which Kafka users may prefix with {@code User:}. */
    static String user(Invocation invocation) {
        String user = invocation.plain().last("USER");
        return user.replaceFirst("^" + Acl.USER, "");
    }

    /** The only positional argument, which may also be {@code Group:NAME}. */
    static String principal(Invocation invocation) {
        return Principals.parse(invocation.plain().last("USER"));
    }

    static AclFilter of(String principal) {
        return new AclFilter(
                Optional.of(principal),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                AclFilter.Patterns.ANY);
    }

    /** One line per rule, starting with what was done to it. */
    static String lines(String done, List<Acl> acls) {
        return acls.stream().map(acl -> done + ": " + acl).collect(Collectors.joining("\n"));
    }

    record AclJson(
            String principal,
            String host,
            boolean allows,
            String operation,
            String resource,
            String name,
            boolean prefixed) {}

    static List<AclJson> json(List<Acl> acls) {
        return acls.stream()
                .map(acl -> new AclJson(
                        acl.principal(),
                        acl.host(),
                        acl.allows(),
                        acl.operation().text(),
                        acl.type().text(),
                        acl.name(),
                        acl.prefixed()))
                .toList();
    }
}
