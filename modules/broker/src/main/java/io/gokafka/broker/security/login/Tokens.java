package io.gokafka.broker.security.login;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JOSEObjectType;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.KeySourceException;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.source.JWKSource;
import com.nimbusds.jose.jwk.source.JWKSourceBuilder;
import com.nimbusds.jose.jwk.source.RateLimitReachedException;
import com.nimbusds.jose.proc.BadJOSEException;
import com.nimbusds.jose.proc.DefaultJOSEObjectTypeVerifier;
import com.nimbusds.jose.proc.JWSVerificationKeySelector;
import com.nimbusds.jose.proc.SecurityContext;
import com.nimbusds.jose.util.DefaultResourceRetriever;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.proc.DefaultJWTClaimsVerifier;
import com.nimbusds.jwt.proc.DefaultJWTProcessor;
import io.gokafka.api.config.ConfigException;
import io.gokafka.api.config.Settings;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.security.Session;
import io.gokafka.broker.config.SecurityKeys;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.net.URI;
import java.nio.file.Path;
import java.text.ParseException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks signed JSON Web Tokens. The keys are kept for five minutes, read again when a token names an unknown one, and used for an hour
 * while their source is down. Safe for use by several threads; may wait for the source.
 */
final class Tokens {
    private static final System.Logger LOG = System.getLogger(Tokens.class.getName());
    private static final int TIMEOUT_MILLIS = 3000;
    private static final int MAX_KEYS_BYTES = 1 << 20;
    private static final String INVALID = "the token is not valid";

    private final DefaultJWTProcessor<SecurityContext> processor = new DefaultJWTProcessor<>();
    private final String userClaim;
    private final InstantSource clock;
    private volatile boolean sourceIsDown;

    /** Throws {@link ConfigException} when the settings cannot be used. */
    Tokens(Settings settings, InstantSource clock) {
        this.clock = clock;
        userClaim = settings.get(SecurityKeys.USER_CLAIM);
        String issuer = settings.get(SecurityKeys.ISSUER);
        List<String> audience = settings.get(SecurityKeys.AUDIENCE);
        if (issuer.isEmpty() || audience.isEmpty()) {
            throw new ConfigException(
                    "setting 'oauth-jwks' needs 'oauth-issuer' and 'oauth-audience': without them, tokens for any other service would be taken");
        }
        Set<JWSAlgorithm> algorithms = new HashSet<>(JWSAlgorithm.Family.RSA);
        algorithms.addAll(JWSAlgorithm.Family.EC);
        processor.setJWSKeySelector(
                new JWSVerificationKeySelector<>(algorithms, keys(settings.get(SecurityKeys.JWKS))));
        processor.setJWSTypeVerifier(
                new DefaultJOSEObjectTypeVerifier<>(JOSEObjectType.JWT, new JOSEObjectType("at+jwt"), null));
        processor.setJWTClaimsSetVerifier(new DefaultJWTClaimsVerifier<>(
                new HashSet<>(audience),
                new JWTClaimsSet.Builder().issuer(issuer).build(),
                new HashSet<>(List.of("exp", userClaim)),
                null));
    }

    private static JWKSource<SecurityContext> keys(String place) {
        try {
            URI address = place.matches("(https?|file):.*")
                    ? URI.create(place)
                    : Path.of(place).toUri();
            if (address.getScheme().equals("file")) {
                var _ = JWKSet.load(Path.of(address).toFile()); // a wrong file stops the start
            } else if (address.getScheme().equals("http")
                    && !InetAddress.getByName(address.getHost()).isLoopbackAddress()) {
                throw new ConfigException("setting 'oauth-jwks' is " + place
                        + ": use https, as whoever can change the keys on their way can log in");
            }
            return JWKSourceBuilder.create(
                            address.toURL(),
                            new DefaultResourceRetriever(TIMEOUT_MILLIS, TIMEOUT_MILLIS, MAX_KEYS_BYTES))
                    .refreshAheadCache(false)
                    .rateLimited(Duration.ofSeconds(5).toMillis())
                    .outageTolerant(Duration.ofHours(1).toMillis())
                    .build();
        } catch (IOException | ParseException | IllegalArgumentException e) {
            throw new ConfigException("setting 'oauth-jwks' is " + place
                    + ", which is no address or file of a JSON Web Key Set: " + e.getMessage());
        }
    }

    /**
     * The session of a token.
     *
     * @throws Refusal when it is not valid
     * @throws RequestException {@code UNAVAILABLE} when the keys cannot be had
     */
    Session check(String token) {
        try {
            JWTClaimsSet claims = processor.process(token, null);
            sourceIsDown = false;
            return session(claims.getStringClaim(userClaim), claims);
        } catch (KeySourceException e) {
            if (!sourceIsDown && !(e instanceof RateLimitReachedException)) {
                sourceIsDown = true;
                LOG.log(Level.ERROR, "the keys of oauth-jwks cannot be read: {0}", e.getMessage());
            }
            throw new RequestException(
                    ErrorCode.UNAVAILABLE, "the key of the token cannot be looked up now; try again");
        } catch (ParseException e) {
            throw new Refusal(INVALID, "the token is malformed");
        } catch (BadJOSEException | JOSEException e) {
            throw new Refusal(INVALID, String.valueOf(e.getMessage()));
        }
    }

    private Session session(@Nullable String user, JWTClaimsSet claims) {
        if (user == null || user.isEmpty() || claims.getExpirationTime() == null) {
            throw new Refusal(INVALID, "the token has no " + userClaim + " or no exp");
        }
        Session session = new Expiring(user, claims.getExpirationTime().toInstant(), clock);
        session.ended().ifPresent(why -> {
            throw new Refusal(why);
        });
        return session;
    }

    private record Expiring(String user, Instant expiry, InstantSource clock) implements Session {
        @Override
        public Optional<Duration> lifetime() {
            return Optional.of(Duration.between(clock.instant(), expiry));
        }

        @Override
        public Optional<String> ended() {
            return clock.instant().isBefore(expiry) ? Optional.empty() : Optional.of("the token has expired");
        }
    }
}
