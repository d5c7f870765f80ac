package io.gokafka.broker.feature.links.control;

import io.gokafka.api.security.Acl;
import io.gokafka.api.security.Operation;
import io.gokafka.api.security.ResourceType;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/** An index that tells whether any of a set of ACLs applies to a resource. Immutable. */
final class AclCoverage {
    private final Set<String> names = new HashSet<>();
    private final Set<String> prefixes = new HashSet<>();

    /** Indexes the ACLs for one resource type. */
    AclCoverage(List<Acl> acls, ResourceType type) {
        acls.stream()
                .filter(acl -> acl.type() == type)
                .forEach(acl -> (acl.prefixed() ? prefixes : names).add(acl.name()));
    }

    /** Indexes the ACLs that allow anyone an operation. */
    static AclCoverage allowing(List<Acl> acls, ResourceType type, Operation operation) {
        return new AclCoverage(
                acls.stream()
                        .filter(acl -> acl.allows() && acl.operation().implies(operation))
                        .toList(),
                type);
    }

    boolean covers(String name) {
        return names.contains(Acl.ANY)
                || names.contains(name)
                || IntStream.rangeClosed(1, name.length())
                        .anyMatch(length -> prefixes.contains(name.substring(0, length)));
    }
}
