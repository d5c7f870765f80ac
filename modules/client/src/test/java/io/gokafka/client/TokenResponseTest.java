package io.gokafka.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class TokenResponseTest {
    private static final TokenRequest REQUEST = new TokenRequest("client_credentials", "", Optional.empty(), "hush");

    @Test
    void tokenIsReadWholeFromTheTopLevel() {
        TokenResponse response = new TokenResponse(200, """
                {"other": {"access_token": "nested"}, "access_token": "a\\/b+c\\u003d", "expires_in": "60"}""");

        assertEquals(Optional.of(new RenewedToken.Token("a/b+c=", Duration.ofSeconds(60))), response.token());
    }

    @Test
    void tokenWithoutAValidLifetimeGetsTheDefault() {
        for (String lifetime : List.of("null", "-1", "\"soon\"", "[]")) {
            assertEquals(
                    Optional.of(new RenewedToken.Token("a", RenewedToken.DEFAULT_LIFETIME)),
                    new TokenResponse(200, "{\"access_token\": \"a\", \"expires_in\": " + lifetime + "}").token());
        }
    }

    @Test
    void bodyWithoutAUsableTokenIsDescribedByItsStatus() {
        for (String body :
                List.of("", "<html>Bad gateway</html>", "[".repeat(100_000), "{\"access_token\": \"a\\r\\nb\"}")) {
            TokenResponse response = new TokenResponse(502, body);

            assertEquals(Optional.empty(), response.token());
            assertEquals("502", response.describe(REQUEST));
        }
    }
}
