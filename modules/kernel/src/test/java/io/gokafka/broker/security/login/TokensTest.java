package io.gokafka.broker.security.login;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.crypto.MACSigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.PlainJWT;
import com.nimbusds.jwt.SignedJWT;
import com.sun.net.httpserver.HttpServer;
import io.gokafka.api.config.Settings;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.security.ScramMechanism;
import io.gokafka.api.security.Session;
import io.gokafka.broker.metadata.Accounts;
import io.gokafka.broker.state.FeatureLevel;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Date;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class TokensTest {
    private final ECKey key = new ECKeyGenerator(Curve.P_256).keyID("1").generate();
    private final HttpServer provider = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    private final Accounts accounts = new Accounts(FeatureLevel.REMOVALS);
    private final Tokens tokens;

    TokensTest() throws Exception {
        provider.createContext("/", exchange -> {
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write(new JWKSet(key).toString().getBytes(UTF_8));
            exchange.close();
        });
        provider.start();
        tokens = new Tokens(
                new Settings(Map.of(
                        "oauth-jwks",
                        "http://127.0.0.1:" + provider.getAddress().getPort() + "/",
                        "oauth-issuer",
                        "us",
                        "oauth-audience",
                        "a,b")),
                new Users(Map.of(), accounts::image),
                InstantSource.system());
    }

    @AfterEach
    void stop() {
        provider.stop(0);
    }

    @Test
    void onlyATokenForUsBySomeKnownKeyIsTaken() throws Exception {
        assertEquals("ann", tokens.check(signed(claims(), key)).user());

        SignedJWT withPublicKeyAsSecret = new SignedJWT(new JWSHeader(JWSAlgorithm.HS256), claims().build());
        withPublicKeyAsSecret.sign(new MACSigner(key.toPublicKey().getEncoded()));
        for (String token : List.of(
                "nonsense",
                new PlainJWT(claims().build()).serialize(),
                withPublicKeyAsSecret.serialize(),
                signed(claims(), new ECKeyGenerator(Curve.P_256).generate()),
                signed(claims().issuer("them"), key),
                signed(claims().audience("c"), key),
                signed(claims().subject(""), key),
                signed(claims().claim("exp", null), key),
                signed(claims().expirationTime(Date.from(Instant.now().minusSeconds(2))), key))) {
            assertThrows(Refusal.class, () -> tokens.check(token), token);
        }
    }

    @Test
    void deletingAUserInvalidatesItsTokensForGood() throws Exception {
        accounts.set("first", ScramMechanism.SHA_512);
        String old = signed(claims().issueTime(Date.from(accounts.now())), key);
        String undated = signed(claims(), key);
        Session session = tokens.check(old);

        accounts.deleteUser();
        accounts.pass(Duration.ofSeconds(1));
        String later = signed(claims().issueTime(Date.from(accounts.now())), key);
        assertTrue(session.ended().orElseThrow().contains("was deleted"));
        assertThrows(Refusal.class, () -> tokens.check(later));

        accounts.set("second", ScramMechanism.SHA_512);
        assertEquals("ann", tokens.check(later).user());
        assertThrows(Refusal.class, () -> tokens.check(old));
        assertThrows(Refusal.class, () -> tokens.check(undated));
    }

    @Test
    void providerThatIsDownIsNoWrongToken() {
        stop();
        assertEquals(
                ErrorCode.UNAVAILABLE,
                assertThrows(RequestException.class, () -> tokens.check(signed(claims(), key)))
                        .code());
    }

    private static JWTClaimsSet.Builder claims() {
        return new JWTClaimsSet.Builder()
                .subject("ann")
                .issuer("us")
                .audience("b")
                .expirationTime(Date.from(Instant.now().plusSeconds(600)));
    }

    private static String signed(JWTClaimsSet.Builder claims, ECKey by) throws JOSEException {
        SignedJWT token = new SignedJWT(
                new JWSHeader.Builder(JWSAlgorithm.ES256).keyID("1").build(), claims.build());
        token.sign(new ECDSASigner(by));
        return token.serialize();
    }
}
