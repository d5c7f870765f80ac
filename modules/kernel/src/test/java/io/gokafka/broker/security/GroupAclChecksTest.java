package io.gokafka.broker.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.config.Settings;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.security.Acl;
import io.gokafka.api.security.Operation;
import io.gokafka.api.security.ResourceType;
import io.gokafka.broker.metadata.SecurityImage;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class GroupAclChecksTest {
    private static final Settings WITH_CLAIM =
            new Settings(Map.of("oauth-jwks", "keys", "oauth-groups-claim", "groups"));

    @Test
    void whatHoldsForNoMemberIsRefusedOrNamed() {
        GroupAclChecks working = new GroupAclChecks(WITH_CLAIM, () -> false);
        GroupAclChecks without = new GroupAclChecks(new Settings(Map.of("super-users", "Group:ops")), () -> false);
        working.requireClaim();
        assertThrows(RequestException.class, without::requireClaim);
        assertEquals("", warnings(working, "Group:shop"));
        assertTrue(warnings(working, "User:Group:shop").contains("'gokafka acls remove User:Group:shop --everything'"));
        assertTrue(warnings(without, "Group:shop").contains("does not read groups"));
        assertTrue(warnings(without, "User:ann").contains("refers to Group:ops"));
        assertTrue(warnings(new GroupAclChecks(WITH_CLAIM, () -> true), "Group:shop")
                .contains("the claim 'groups'"));
    }

    private static String warnings(GroupAclChecks checks, String principal) {
        Acl acl = Acl.allow("*", Operation.READ, ResourceType.TOPIC, "t").withPrincipal(principal);
        return String.join(
                " ",
                checks.warnings(new SecurityImage(List.of(acl), List.of(), Map.of(), Map.of(), Map.of(), Map.of())));
    }
}
