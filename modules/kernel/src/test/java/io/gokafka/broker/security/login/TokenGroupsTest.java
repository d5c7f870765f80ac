package io.gokafka.broker.security.login;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.security.Session;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class TokenGroupsTest {
    private final TokenGroups groups = new TokenGroups("groups");

    @Test
    void theClaimIsAListOrATextAndMayBeNested() {
        assertEquals(Set.of("a", "/b/c"), groups.of(Map.of("groups", List.of("a", "/b/c", "a"))));
        assertEquals(Set.of("CN=a,O=b"), groups.of(Map.of("groups", "CN=a,O=b")));
        assertEquals(
                Set.of("a"),
                new TokenGroups("access.my.app.roles").of(Map.of("access", Map.of("my.app", Map.of("roles", "a")))));
        assertEquals(Set.of("a"), new TokenGroups("https://example.org/g").of(Map.of("https://example.org/g", "a")));
    }

    @Test
    void groupsThatCannotBeReadDoNotCountAsNone() {
        assertThrows(Refusal.class, () -> groups.of(Map.of("groups", List.of("a", 1))));
        assertThrows(Refusal.class, () -> groups.of(Map.of("groups", Map.of())));
        assertThrows(Refusal.class, () -> groups.of(Map.of("_claim_names", Map.of("groups", "src1"))));
        assertThrows(Refusal.class, () -> groups.of(Map.of("hasgroups", true)));
        assertEquals(Set.of(Session.UNKNOWN_GROUPS), new TokenGroups("").of(Map.of("groups", "a")));
    }

    @Test
    void aClaimThatNoTokenHasIsNoticed() {
        assertFalse(groups.isNeverSent());
        assertEquals(Set.of(), groups.of(Map.of("roles", "a")));
        assertTrue(groups.isNeverSent());
        assertEquals(Set.of(), groups.of(Map.of("groups", List.of())));
        assertFalse(groups.isNeverSent());
    }
}
