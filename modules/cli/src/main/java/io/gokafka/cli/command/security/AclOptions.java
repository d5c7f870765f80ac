package io.gokafka.cli.command.security;

import com.beust.jcommander.Parameter;
import io.gokafka.api.security.Acl;
import io.gokafka.api.security.Operation;
import io.gokafka.api.security.ResourceType;
import io.gokafka.api.security.Right;
import io.gokafka.cli.error.CliException;
import io.gokafka.cli.text.AclText;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The flags that select resources and operations. Each operation applies to every resource that supports it. */
final class AclOptions {
    @Parameter(
            names = "--topic",
            order = 1,
            placeholder = "NAME",
            description =
                    "Topic name; in an ACL, 'orders*' matches a prefix and '*' matches all topics; may be repeated")
    private List<String> topics = new ArrayList<>();

    @Parameter(
            names = "--group",
            order = 2,
            placeholder = "NAME",
            description = "Consumer group, with the same syntax as --topic")
    private List<String> groups = new ArrayList<>();

    @Parameter(
            names = "--transactional-id",
            order = 3,
            placeholder = "NAME",
            description = "Transactional ID, with the same syntax as --topic")
    private List<String> transactions = new ArrayList<>();

    @Parameter(
            names = "--subject",
            order = 4,
            placeholder = "NAME",
            description = "Schema registry subject, with the same syntax as --topic")
    private List<String> subjects = new ArrayList<>();

    @Parameter(names = "--cluster", order = 5, description = "The cluster: its brokers, users, ACLs and quotas")
    private boolean cluster;

    @Parameter(names = "--read", order = 10, description = "Consume, join a group and read schemas")
    private boolean read;

    @Parameter(names = "--write", order = 11, description = "Produce, use a transactional ID and register schemas")
    private boolean write;

    @Parameter(names = "--create", order = 12, description = "Create topics")
    private boolean create;

    @Parameter(names = "--delete", order = 13, description = "Delete topics, records, groups and schemas")
    private boolean delete;

    @Parameter(
            names = "--alter",
            order = 14,
            description = "Add partitions; on the cluster, reassign partitions and manage users and ACLs")
    private boolean alter;

    @Parameter(
            names = "--describe",
            order = 15,
            description = "View the resource; implied by read, write, delete and alter")
    private boolean describe;

    @Parameter(names = "--all", order = 16, description = "All operations")
    private boolean all;

    @Parameter(
            names = "--operation",
            order = 17,
            placeholder = "NAME",
            description = "Operation by name, including describe-configs and alter-configs; may be repeated")
    private List<String> named = new ArrayList<>();

    @Parameter(
            names = "--host",
            order = 20,
            placeholder = "ADDRESS",
            description = "Client IP address or, in an ACL, a range such as 10.0.0.0/8 (default: any)")
    private String host = Acl.ANY;

    String host() {
        return host;
    }

    boolean isEmpty() {
        return resources().isEmpty() && operations().isEmpty() && host.equals(Acl.ANY);
    }

    /** The allow rules for the flags. */
    List<Acl> rules(String principal) {
        return rights().stream()
                .map(right -> Acl.allow(Acl.ANY, right.operation(), right.type(), pattern(right))
                        .withPrincipal(principal)
                        .from(host))
                .toList();
    }

    private static String pattern(Right right) {
        if (!AclText.isPattern(right.type(), right.name())) {
            throw CliException.usage("--topic: invalid topic name '" + right.name()
                    + "'; * is allowed only at the end, and each topic needs its own --topic");
        }
        return right.name();
    }

    /** The permissions that the flags select. Rejects a resource or operation that would have no effect. */
    List<Right> rights() {
        Set<Operation> operations = operations();
        if (resources().isEmpty() || operations.isEmpty()) {
            throw CliException.usage(
                    "specify a resource with --topic, --group, --transactional-id, --subject or --cluster, and an operation such as --read or --write");
        }
        List<Right> rights = new ArrayList<>();
        resources()
                .forEach((type, names) -> fitting(operations, type)
                        .forEach(operation -> names.forEach(name -> rights.add(new Right(operation, type, name)))));
        rights.forEach(right -> operations.remove(right.operation()));
        if (!operations.isEmpty()) {
            throw CliException.usage("none of these resources supports the operation " + AclText.text(operations));
        }
        return rights;
    }

    private static List<Operation> fitting(Set<Operation> operations, ResourceType type) {
        List<Operation> fitting =
                operations.stream().filter(each -> AclText.fits(each, type)).toList();
        if (fitting.isEmpty()) {
            throw CliException.usage(
                    "--" + type.text() + " requires one of these operations: " + AclText.text(type.operations()));
        }
        return fitting;
    }

    private Map<ResourceType, List<String>> resources() {
        Map<ResourceType, List<String>> resources = new EnumMap<>(Map.of(
                ResourceType.TOPIC,
                topics,
                ResourceType.GROUP,
                groups,
                ResourceType.TRANSACTIONAL_ID,
                transactions,
                ResourceType.SUBJECT,
                subjects,
                ResourceType.CLUSTER,
                cluster ? List.of(ResourceType.CLUSTER_NAME) : List.<String>of()));
        resources.values().removeIf(List::isEmpty);
        return resources;
    }

    private Set<Operation> operations() {
        Map<Operation, Boolean> chosen = new EnumMap<>(Map.of(
                Operation.READ,
                read,
                Operation.WRITE,
                write,
                Operation.CREATE,
                create,
                Operation.DELETE,
                delete,
                Operation.ALTER,
                alter,
                Operation.DESCRIBE,
                describe,
                Operation.ALL,
                all));
        named.forEach(name -> chosen.put(operation(name), true));
        chosen.values().removeIf(isChosen -> !isChosen);
        return chosen.keySet();
    }

    private static Operation operation(String name) {
        try {
            return AclText.operation(name);
        } catch (IllegalArgumentException e) {
            throw CliException.usage("--operation: " + e.getMessage());
        }
    }
}
