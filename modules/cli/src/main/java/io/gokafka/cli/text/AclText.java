package io.gokafka.cli.text;

import io.gokafka.api.security.Operation;
import io.gokafka.api.security.ResourceType;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;

/** Parses and formats ACLs as they appear in flags and files. Pure; invalid input throws {@link IllegalArgumentException}. */
public final class AclText {
    private AclText() {}

    /** Also accepts Kafka's spelling, such as {@code DescribeConfigs}. */
    public static Operation operation(String name) {
        return Arrays.stream(Operation.values())
                .filter(each -> each.text().replace("-", "").equalsIgnoreCase(name.replaceAll("[-_]", "")))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "unknown operation '" + name + "'; expected one of " + text(List.of(Operation.values()))));
    }

    /** Whether an operation applies to a resource type. */
    public static boolean fits(Operation operation, ResourceType type) {
        return operation == Operation.ALL || type.operations().contains(operation);
    }

    /** Whether a name, or a prefix followed by {@code *}, can match a resource. */
    public static boolean isPattern(ResourceType type, String pattern) {
        return type != ResourceType.TOPIC || pattern.matches("[\\w.-]*\\*?");
    }

    /** A comma-separated list. */
    public static String text(Collection<Operation> operations) {
        return operations.stream().map(Operation::text).collect(Collectors.joining(", "));
    }
}
