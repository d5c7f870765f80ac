package io.gokafka.broker.security.login;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gokafka.api.security.ScramCredential;
import io.gokafka.broker.metadata.ClusterImage;
import java.security.SecureRandom;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class CheckedPasswordsTest {
    private static final List<ScramCredential> PENCIL = ScramCredential.allOf("pencil", new SecureRandom());

    private final Map<String, List<ScramCredential>> known = new HashMap<>(Map.of("ann", PENCIL));
    private final Users users = new Users(known, () -> ClusterImage.EMPTY);

    @Test
    void nothingIsHashedOnceTheRightPasswordIsKnownAndNothingForAnUnknownUser() {
        CheckedPasswords checked = new CheckedPasswords();
        AtomicInteger hashed = new AtomicInteger();
        Function<Supplier<Optional<ScramCredential>>, Optional<ScramCredential>> counting = task -> {
            hashed.incrementAndGet();
            return task.get();
        };
        for (int i = 0; i < 3; i++) {
            assertEquals(Optional.of(PENCIL.getLast()), checked.fitting(PENCIL, "pencil", counting));
            assertEquals(Optional.empty(), checked.fitting(PENCIL, "guess" + i, counting));
            assertEquals(Optional.empty(), checked.fitting(List.of(), "pencil", counting));
        }
        assertEquals(1, hashed.get());
    }

    @Test
    void rememberedPasswordLetsNoOtherPasswordOrUserIn() {
        assertEquals("ann", users.login("ann", "pencil", "h").user());
        assertThrows(Refusal.class, () -> users.login("ann", "pen", "h"));
        assertThrows(Refusal.class, () -> users.login("bob", "pencil", "h"));
    }

    @Test
    void aPasswordWithATrailingNulDoesNotLockTheSamePasswordOut() {
        assertEquals("ann", users.login("ann", "pencil\0", "h").user());
        assertEquals("ann", users.login("ann", "pencil", "h").user());
        assertThrows(Refusal.class, () -> users.login("ann", "pencil\0x", "h"));
    }

    @Test
    void rememberedPasswordEndsWithItsCredentials() {
        assertEquals("ann", users.login("ann", "pencil", "h").user());
        known.put("ann", ScramCredential.allOf("pen", new SecureRandom()));
        assertThrows(Refusal.class, () -> users.login("ann", "pencil", "h"));
        known.remove("ann");
        assertThrows(Refusal.class, () -> users.login("ann", "pencil", "h"));
    }
}
