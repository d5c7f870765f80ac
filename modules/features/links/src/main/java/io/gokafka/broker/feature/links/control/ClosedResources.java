package io.gokafka.broker.feature.links.control;

import io.gokafka.api.security.Acl;
import io.gokafka.api.security.Operation;
import io.gokafka.api.security.ResourceType;
import io.gokafka.api.source.SourceBroker;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Finds the topics and groups that applications can use at the source, but that no ACL allows here. Pure.
 *
 * @param openBecause a sentence on why resources without ACLs are open at the source; empty if they are not known to be
 * @param there the source's ACLs
 * @param here this cluster's ACLs, including those that the link will copy
 */
record ClosedResources(Optional<String> openBecause, List<Acl> there, List<Acl> here) {
    static Optional<String> openBecause(SourceBroker broker) {
        return switch (broker.withoutAcl()) {
            case DENIED -> Optional.empty();
            case NO_AUTHORIZER -> Optional.of("The source does not enforce ACLs.");
            case ALLOWED -> Optional.of("The source has allow.everyone.if.no.acl.found=true.");
            case HIDDEN -> Optional.of("The source sets allow.everyone.if.no.acl.found but hides its value.");
        };
    }

    /** The topics that are open to everyone at the source, but that only super users could read or write here. */
    List<String> lockedTopics(List<String> topics) {
        Predicate<String> isLocked = isOpenThere(ResourceType.TOPIC)
                .and(isClosedHere(ResourceType.TOPIC, Operation.READ))
                .and(isClosedHere(ResourceType.TOPIC, Operation.WRITE));
        return topics.stream().filter(isLocked).toList();
    }

    /** The resources on which someone has a permission at the source that only super users have here. */
    List<String> closed(ResourceType type, Operation operation, List<String> names) {
        Predicate<String> isClosed = isOpenThere(type)
                .or(AclCoverage.allowing(there, type, operation)::covers)
                .and(isClosedHere(type, operation));
        return names.stream().filter(isClosed).toList();
    }

    /** In Kafka, any ACL on a resource closes it to all other users. */
    private Predicate<String> isOpenThere(ResourceType type) {
        AclCoverage named = new AclCoverage(there, type);
        return name -> openBecause.isPresent() && !named.covers(name);
    }

    private Predicate<String> isClosedHere(ResourceType type, Operation operation) {
        return Predicate.not(AclCoverage.allowing(here, type, operation)::covers);
    }
}
