package io.gokafka.broker.security.login;

import static io.gokafka.api.security.ScramMechanism.SHA_256;
import static io.gokafka.api.security.ScramMechanism.SHA_512;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.request.RequestException;
import io.gokafka.api.security.ScramCredential;
import io.gokafka.api.security.ScramMechanism;
import io.gokafka.api.security.Session;
import io.gokafka.broker.metadata.Accounts;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.state.FeatureLevel;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class UsersTest {
    private final AtomicLong nanos = new AtomicLong();
    private final Accounts accounts = new Accounts(FeatureLevel.NEWEST);
    private final Users users = new Users(Map.of(), accounts::image, nanos::get);

    @Test
    void onlyThePasswordThatWasSetLastLogsIn() {
        accounts.set("old", SHA_512);
        assertEquals("ann", users.login("ann", "old", "h").user());
        accounts.set("new", SHA_256);
        assertThrows(Refusal.class, () -> users.login("ann", "old", "h"));
        assertEquals("ann", users.login("ann", "new", "h").user());
    }

    @Test
    void aSessionWithAKnownPasswordOutlivesANewSaltButNotANewPassword() {
        accounts.set("same", SHA_256, SHA_512);
        Session session = users.login("ann", "same", "h");
        accounts.set("same", SHA_512);
        assertEquals(Optional.empty(), session.ended());
        users.reviewSessions();
        assertEquals(Optional.empty(), session.ended());
        assertFalse(session.needsNewLogin());
        accounts.set("other", SHA_512);
        users.reviewSessions();
        assertTrue(session.ended().isPresent());
    }

    @Test
    void aScramSessionMustLogInAgainAfterANewSaltAndEndsIfItDoesNot() {
        accounts.set("same", SHA_512);
        Session session = scram(SHA_512);
        assertFalse(session.needsNewLogin());
        accounts.set("same", SHA_512);
        assertEquals(Optional.empty(), session.ended());
        assertTrue(session.needsNewLogin());
        nanos.addAndGet(Duration.ofMinutes(11).toNanos());
        assertTrue(session.ended().isPresent());
    }

    @Test
    void aScramSessionWaitsALittleForTheSecondOfTwoCalls() {
        accounts.set("same", SHA_256, SHA_512);
        Session session = scram(SHA_512);
        accounts.set("same", SHA_256);
        assertEquals(Optional.empty(), session.ended());
        assertFalse(session.needsNewLogin(), "its login would fail now");
        nanos.addAndGet(Duration.ofSeconds(31).toNanos());
        assertTrue(session.ended().isPresent());
    }

    @Test
    void ourOwnClientsEndSessionsExactlyWhenThePasswordIsAnother() {
        accounts.set("same", SHA_256, SHA_512);
        Session session = scram(SHA_256);
        accounts.changePassword("same");
        assertEquals(Optional.empty(), session.ended());
        assertFalse(session.needsNewLogin());
        accounts.changePassword("other");
        assertTrue(session.ended().isPresent());
    }

    @Test
    void aUserThatIsDeletedAndMadeAgainHasNoOldSessions() {
        accounts.set("same", SHA_512);
        Session session = scram(SHA_512);
        accounts.delete(SHA_512);
        accounts.pass(Duration.ofMillis(1));
        accounts.set("other", SHA_512);
        assertTrue(session.ended().isPresent());
    }

    @Test
    void aProofForACredentialThatWasReplacedMeanwhileIsTriedAgain() {
        accounts.set("old", SHA_512);
        ScramCredential challenged = users.toCheck("ann", SHA_512);
        accounts.set("new", SHA_512);
        assertTrue(assertThrows(RequestException.class, () -> users.login("ann", challenged))
                .code()
                .isRetriable());
    }

    @Test
    void unknownUsersHaveSaltsAndIterationsLikeTheRealOnes() {
        byte[] binary = new byte[64];
        new Random(1).nextBytes(binary);
        Users mixed = new Users(
                Map.of(
                        "java",
                        ScramCredential.allOf("x", new SecureRandom()),
                        "c",
                        List.of(ScramCredential.ofSalted(SHA_512, 8192, binary, binary))),
                () -> ClusterImage.EMPTY);
        assertEquals(
                Set.of("text 4096", "64 bytes 8192"),
                IntStream.range(0, 50)
                        .mapToObj(i -> form(mixed.toCheck("nobody" + i, SHA_512)))
                        .collect(Collectors.toSet()));
        assertEquals("text 4096", form(mixed.toCheck("java", SHA_512)));
        assertEquals("64 bytes 8192", form(mixed.toCheck("c", SHA_256)));
    }

    private static String form(ScramCredential credential) {
        boolean isText = new String(credential.salt(), StandardCharsets.ISO_8859_1).matches("[0-9a-z]{20,26}");
        return (isText ? "text " : credential.salt().length + " bytes ") + credential.iterations();
    }

    private Session scram(ScramMechanism mechanism) {
        return users.login("ann", users.toCheck("ann", mechanism));
    }
}
