package io.gokafka.broker.security.login;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gokafka.api.access.SaslExchange;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.security.ScramCredential;
import io.gokafka.api.security.ScramMechanism;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.security.audit.Audit;
import java.time.InstantSource;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** With the example of RFC 7677, section 3. */
class ScramExchangeTest {
    private static final String SERVER_NONCE = "%hvYDpWUa2RaTCAfuxFIlj)hNlF$k0";
    private static final String FIRST = "n,,n=user,r=rOprNGfwEbeRWgbNEkqO";
    private static final String FINAL =
            "c=biws,r=rOprNGfwEbeRWgbNEkqO" + SERVER_NONCE + ",p=dHzbZapWIk4jUhN+Ute9ytag9zjfMHgsqmmiz7AndVQ=";

    @Test
    void answersAreThoseOfTheRfc() throws Exception {
        SaslExchange exchange = exchange(SERVER_NONCE);
        assertEquals(
                "r=rOprNGfwEbeRWgbNEkqO" + SERVER_NONCE + ",s=W22ZaJ0SNY7soEsUEjb6gQ==,i=4096",
                answer(exchange, FIRST));
        assertEquals(Optional.empty(), exchange.session());
        assertEquals("v=6rriTRBi23WpRR/wtup+mMhUZUn/dB5nLTJRsjl95G4=", answer(exchange, FINAL));
        assertEquals("user", exchange.session().orElseThrow().user());
    }

    @Test
    void overheardLoginCannotBeRepeated() throws Exception {
        for (String message : List.of(
                FINAL,
                FINAL.replace(SERVER_NONCE, "fresh"),
                FINAL.replace(SERVER_NONCE, "fresh").replaceFirst("p=.*", "p=AA=="))) {
            SaslExchange exchange = exchange("fresh");
            answer(exchange, FIRST);
            assertThrows(RequestException.class, () -> answer(exchange, message));
            assertEquals(Optional.empty(), exchange.session());
        }
    }

    @Test
    void unknownUserIsChallengedWithASaltThatStays() throws Exception {
        assertEquals(answer(exchange("n"), "n,,n=nobody,r=x"), answer(exchange("n"), "n,,n=nobody,r=x"));
        assertNotEquals(answer(exchange("n"), "n,,n=nobody,r=x"), answer(exchange("n"), "n,,n=other,r=x"));
    }

    /** Clients retry after {@code UNAVAILABLE}, which closes their connection, but never after a wrong password. */
    @Test
    void userWhoAppearsBetweenTheRoundsIsAskedToTryAgain() throws Exception {
        Map<String, List<ScramCredential>> known = new HashMap<>();
        SaslExchange exchange = exchange(SERVER_NONCE, known);
        answer(exchange, FIRST);

        known.put("user", List.of(pencil()));

        assertEquals(
                ErrorCode.UNAVAILABLE,
                assertThrows(RequestException.class, () -> answer(exchange, FINAL))
                        .code());
    }

    @Test
    void nobodyActsAsAnother() {
        assertThrows(RequestException.class, () -> answer(exchange("n"), "n,a=admin,n=user,r=x"));
    }

    private static String answer(SaslExchange exchange, String message) throws InterruptedException {
        return new String(exchange.respond(message.getBytes(UTF_8)), UTF_8);
    }

    private static ScramCredential pencil() {
        ScramMechanism sha = ScramMechanism.SHA_256;
        byte[] salt = Base64.getDecoder().decode("W22ZaJ0SNY7soEsUEjb6gQ==");
        return ScramCredential.ofSalted(sha, 4096, salt, sha.salted("pencil", salt, 4096));
    }

    private static SaslExchange exchange(String nonce) {
        return exchange(nonce, Map.of("user", List.of(pencil())));
    }

    private static SaslExchange exchange(String nonce, Map<String, List<ScramCredential>> known) {
        Users users = new Users(known, () -> ClusterImage.EMPTY);
        return new ScramExchange(
                ScramMechanism.SHA_256,
                users,
                new Attempt("SCRAM", "h:1", new Slowdown(() -> 0), new Audit(Optional.empty(), InstantSource.system())),
                nonce);
    }
}
