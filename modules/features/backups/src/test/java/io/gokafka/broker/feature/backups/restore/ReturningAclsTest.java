package io.gokafka.broker.feature.backups.restore;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.api.security.Acl;
import io.gokafka.api.security.Operation;
import io.gokafka.api.security.ResourceType;
import io.gokafka.broker.metadata.SecurityImage;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ReturningAclsTest {
    @Test
    void eachAddedAclComesWithTheWayToRemoveIt() {
        Acl kept = Acl.allow("ann", Operation.READ, ResourceType.TOPIC, "bank*");
        List<Acl> backup = List.of(
                kept,
                kept.withPrincipal("Group:o'x").from("10.0.0.0/8").denied(),
                Acl.allow("bob", Operation.ALTER, ResourceType.CLUSTER, ResourceType.CLUSTER_NAME),
                new Acl("User:bob", "*", true, Operation.READ, ResourceType.GROUP, "literal*", false));
        assertEquals(
                List.of(
                        ": gokafka acls remove User:bob --cluster --operation alter",
                        ", use the console: allow User:bob read on group 'literal*'",
                        ": gokafka acls remove 'Group:o'\\''x' --deny --topic 'bank*' --operation read --host 10.0.0.0/8"),
                ReturningAcls.of(backup, image(List.of(kept), List.of()), false).notes().stream()
                        .map(note -> note.replaceFirst(".*To remove it", ""))
                        .toList());
    }

    @Test
    void removedPermissionsAreSkippedButRemovedDenialsReturn() {
        Acl remembered = Acl.allow("ann", Operation.READ, ResourceType.TOPIC, "payroll");
        Acl forgotten = remembered.withPrincipal("User:bob");
        Acl denial = remembered.withPrincipal("User:eve").denied();
        List<Acl> backup = List.of(remembered, forgotten, denial);
        SecurityImage here = image(List.of(), List.of(remembered));

        assertEquals(
                List.of(forgotten, denial),
                ReturningAcls.of(backup, here, false).restored());
        assertEquals(List.of(denial), ReturningAcls.of(backup, here, true).restored());
    }

    private static SecurityImage image(List<Acl> acls, List<Acl> revoked) {
        return new SecurityImage(acls, revoked, Map.of(), Map.of(), Map.of(), Map.of());
    }
}
