package io.gokafka.broker.security.login;

import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.KeySourceException;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKSelector;
import com.nimbusds.jose.jwk.source.JWKSource;
import com.nimbusds.jose.jwk.source.JWKSourceBuilder;
import com.nimbusds.jose.jwk.source.RateLimitReachedException;
import com.nimbusds.jose.proc.SecurityContext;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import io.gokafka.api.config.ConfigException;
import io.gokafka.api.config.Settings;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.security.Session;
import io.gokafka.broker.config.SecurityKeys;
import io.gokafka.broker.text.Printable;
import io.gokafka.common.port.PortLimits;
import io.gokafka.common.thread.CryptoThreads;
import java.lang.System.Logger.Level;
import java.text.ParseException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.Collections;
import java.util.Date;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Verifies signed JSON Web Tokens. The keys are cached for five minutes, reloaded when a token refers to an unknown one, and used for up to
 * an hour while their source is down. Thread-safe; may block on the source.
 */
final class Tokens {
    private static final System.Logger LOG = System.getLogger(Tokens.class.getName());
    private static final String INVALID = "invalid token: ";
    private static final Duration CLOCK_SKEW = Duration.ofMinutes(1);

    /**
     * From RFC 7519, RFC 9068, SPIFFE's JWT-SVID and Okta. Other types, such as {@code logout+jwt}, are not meant for authentication (RFC
     * 8725, section 3.11).
     */
    private static final Set<String> TYPES = Set.of("jwt", "at+jwt", "jose", "okta-internal-at+jwt");

    private final JWKSource<SecurityContext> keys;
    private final List<String> issuers;
    private final List<String> audience;
    private final String userClaim;
    private final TokenGroups groups;
    private final Users users;
    private final InstantSource clock;
    private volatile boolean sourceIsDown;

    /** Throws {@link ConfigException} if the settings are unusable. */
    Tokens(Settings settings, Users users, InstantSource clock) {
        this.users = users;
        this.clock = clock;
        userClaim = settings.get(SecurityKeys.USER_CLAIM);
        groups = new TokenGroups(settings.get(SecurityKeys.GROUPS_CLAIM));
        audience = settings.get(SecurityKeys.AUDIENCE);
        String issuer = settings.get(SecurityKeys.ISSUER);
        if (issuer.isEmpty() || audience.isEmpty()) {
            throw new ConfigException(
                    "setting 'oauth-jwks' requires 'oauth-issuer' and 'oauth-audience': without them, tokens issued for any other service would be accepted");
        }
        // Also accept the unsplit value, because a single issuer may have a comma in its name.
        issuers = Stream.concat(Arrays.stream(issuer.split(",")).map(String::strip), Stream.of(issuer))
                .filter(each -> !each.isEmpty())
                .distinct()
                .toList();
        keys = JWKSourceBuilder.create(new ProviderKeys(settings))
                .refreshAheadCache(false)
                .rateLimited(Duration.ofSeconds(5).toMillis())
                .outageTolerant(Duration.ofHours(1).toMillis())
                .build();
    }

    /**
     * Verifies a token and returns its session.
     *
     * @throws Refusal if the token is invalid
     * @throws RequestException {@code UNAVAILABLE} if the keys cannot be loaded; {@code OVERLOADED} if too many checks are queued
     */
    Session check(String text) {
        return check(text, "");
    }

    /** Like {@link #check(String)}, but for a client at an IP address. Addresses take turns on the verification threads. */
    Session check(String text, String host) {
        if (text.length() > PortLimits.TOKEN_BYTES) {
            throw invalid("it is " + text.length() + " bytes, which exceeds the limit of " + PortLimits.TOKEN_BYTES
                    + " (64 KiB); configure the provider to omit claims such as groups");
        }
        // An unauthenticated client controls how long parsing and verifying take. The wait for the provider stays on
        // the caller's
        // thread.
        List<String> source = List.of("tokens", host);
        SignedJWT token = CryptoThreads.CLIENT_HANDSHAKES.call(source, () -> parse(text));
        List<JWK> candidates = keysFor(token.getHeader());
        return CryptoThreads.CLIENT_HANDSHAKES.call(source, () -> session(verified(token, candidates)));
    }

    TokenGroups groups() {
        return groups;
    }

    private static SignedJWT parse(String text) {
        SignedJWT token;
        try {
            token = SignedJWT.parse(text);
        } catch (ParseException | RuntimeException _) { // the library's message may contain the token
            throw invalid("it is not a signed JWT; opaque, encrypted and unsigned tokens cannot be verified."
                    + " Request an access token for this cluster's audience");
        }
        JWSHeader header = token.getHeader();
        if (!TokenSignatures.isAllowed(header.getAlgorithm())) {
            throw invalid("its alg is " + quoted(header.getAlgorithm()) + "; only RSA, ECDSA and EdDSA are allowed");
        }
        if (header.getType() != null
                && !TYPES.contains(
                        header.getType().getType().toLowerCase(Locale.ROOT).replaceFirst("^application/", ""))) {
            throw invalid("its typ is " + quoted(header.getType())
                    + "; only JWT, at+jwt and JOSE are allowed. Send an access token");
        }
        if (header.getCriticalParams() != null && !header.getCriticalParams().isEmpty()) {
            throw invalid("its header has critical extensions (crit), which the broker does not support");
        }
        return token;
    }

    private List<JWK> keysFor(JWSHeader header) {
        try {
            List<JWK> found = keys.get(new JWKSelector(TokenSignatures.keysFor(header)), null);
            sourceIsDown = false;
            if (found.isEmpty()) {
                throw invalid("oauth-jwks has no key for kid " + quoted(header.getKeyID()) + " and alg "
                        + header.getAlgorithm() + "; is the token from another provider or realm?");
            }
            return found;
        } catch (KeySourceException e) {
            if (!sourceIsDown && !(e instanceof RateLimitReachedException)) {
                sourceIsDown = true;
                LOG.log(Level.ERROR, "Failed to load keys from oauth-jwks: {0}", e.getMessage());
            }
            throw new RequestException(
                    ErrorCode.UNAVAILABLE, "cannot look up the token's signing key right now; try again");
        }
    }

    private static JWTClaimsSet verified(SignedJWT token, List<JWK> candidates) {
        if (candidates.stream().noneMatch(key -> TokenSignatures.isSignedBy(token, key))) {
            throw invalid(
                    token.getHeader().getCustomParam("nonce") == null
                            ? "signature verification failed"
                            : "its header has a nonce, like Entra tokens for Microsoft Graph; request a scope that belongs to this cluster's application");
        }
        try {
            return token.getJWTClaimsSet();
        } catch (ParseException e) {
            throw invalid("its claims are malformed: " + Printable.text(String.valueOf(e.getMessage())));
        }
    }

    private Session session(JWTClaimsSet claims) {
        if (!isOfIssuer(claims)) {
            throw invalid(
                    "its iss is " + quoted(claims.getIssuer()) + ", which does not match the broker's oauth-issuer");
        }
        if (Collections.disjoint(claims.getAudience(), audience)) {
            throw invalid(
                    "its aud is " + quoted(claims.getAudience())
                            + ", which does not match the broker's oauth-audience; configure the provider to add that audience");
        }
        if (!(claims.getClaim(userClaim) instanceof String user) || user.isEmpty()) {
            throw invalid(
                    "claim " + quoted(userClaim) + " is missing, empty or not a string; set oauth-user-claim to one of "
                            + quoted(claims.getClaims().keySet()));
        }
        if (claims.getExpirationTime() == null) {
            throw invalid("it has no exp claim and would never expire");
        }
        if (claims.getNotBeforeTime() != null
                && claims.getNotBeforeTime().toInstant().isAfter(clock.instant().plus(CLOCK_SKEW))) {
            throw invalid("its nbf is " + claims.getNotBeforeTime().toInstant()
                    + ", which is in the future; check for clock skew");
        }
        Session session = new Expiring(
                user,
                groups.of(claims.getClaims()),
                issued(claims),
                claims.getExpirationTime().toInstant(),
                users,
                clock);
        session.ended().ifPresent(why -> {
            throw new Refusal(why);
        });
        return session;
    }

    /** A token without a date may be older than any deletion of its user. */
    private static Instant issued(JWTClaimsSet claims) {
        return Optional.ofNullable(claims.getIssueTime())
                .or(() -> Optional.ofNullable(claims.getNotBeforeTime()))
                .map(Date::toInstant)
                .orElse(Instant.MIN);
    }

    /** A SPIFFE JWT-SVID does not need {@code iss}, because its {@code sub} starts with the trust domain. */
    private boolean isOfIssuer(JWTClaimsSet claims) {
        String subject = String.valueOf(claims.getSubject());
        return claims.getIssuer() == null
                ? issuers.stream().anyMatch(each -> each.startsWith("spiffe://") && subject.startsWith(each + "/"))
                : issuers.contains(claims.getIssuer());
    }

    /** The client may see the reason, because it only quotes the client's own token. */
    private static Refusal invalid(String reason) {
        return new Refusal(INVALID + reason);
    }

    private static String quoted(@Nullable Object value) {
        return value == null ? "missing" : "'" + Printable.text(value.toString()) + "'";
    }

    private record Expiring(
            String user, Set<String> groups, Instant issued, Instant expiry, Users users, InstantSource clock)
            implements Session {
        @Override
        public Optional<Duration> lifetime() {
            return Optional.of(Duration.between(clock.instant(), expiry));
        }

        @Override
        public Optional<String> ended() {
            return clock.instant().isBefore(expiry)
                    ? users.revocation(user, "token", issued)
                    : Optional.of("the token has expired");
        }
    }
}
