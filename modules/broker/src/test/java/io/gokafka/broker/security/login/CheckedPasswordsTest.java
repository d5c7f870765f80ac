package io.gokafka.broker.security.login;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gokafka.api.security.ScramCredential;
import io.gokafka.broker.metadata.ClusterImage;
import java.security.SecureRandom;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class CheckedPasswordsTest {
    private static final List<ScramCredential> PENCIL = ScramCredential.allOf("pencil", new SecureRandom());

    private final Map<String, List<ScramCredential>> known = new HashMap<>(Map.of("ann", PENCIL));
    private final Users users = new Users(known, () -> ClusterImage.EMPTY);

    @Test
    void rightPasswordIsHashedOnce() {
        CheckedPasswords checked = new CheckedPasswords();
        AtomicInteger hashed = new AtomicInteger();
        for (int i = 0; i < 3; i++) {
            assertEquals(PENCIL.getLast(), checked.fitting(PENCIL, "pencil", () -> {
                hashed.incrementAndGet();
                return PENCIL.getLast();
            }));
        }
        assertEquals(1, hashed.get());
    }

    @Test
    void rememberedPasswordLetsNoOtherPasswordOrUserIn() {
        assertEquals(PENCIL.getLast(), users.check("ann", "pencil"));
        assertThrows(Refusal.class, () -> users.check("ann", "pen"));
        assertThrows(Refusal.class, () -> users.check("bob", "pencil"));
    }

    @Test
    void rememberedPasswordEndsWithItsCredentials() {
        assertEquals(PENCIL.getLast(), users.check("ann", "pencil"));
        known.put("ann", ScramCredential.allOf("pen", new SecureRandom()));
        assertThrows(Refusal.class, () -> users.check("ann", "pencil"));
        known.remove("ann");
        assertThrows(Refusal.class, () -> users.check("ann", "pencil"));
    }
}
