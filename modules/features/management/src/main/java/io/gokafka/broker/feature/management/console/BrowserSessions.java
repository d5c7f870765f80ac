package io.gokafka.broker.feature.management.console;

import io.gokafka.api.BrokerId;
import io.gokafka.api.BrokerInfo;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.security.ScramMechanism;
import io.gokafka.api.security.Session;
import io.gokafka.broker.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Browser sessions. A browser exchanges its password for a random token, so that it need not keep the password. A token lasts twelve hours,
 * and no longer than the login behind it. It names the broker that holds the session, which other brokers consult on every request. A load
 * balancer therefore needs no affinity, and a logout takes effect everywhere at once.
 *
 * <p>Threading: thread-safe.
 */
public final class BrowserSessions {
    private static final String SCHEME = "Console ";
    private static final Duration LIFETIME = Duration.ofHours(12);

    /** Beyond this many tokens, the user with the most loses their oldest, so no user can log others out. */
    static final int MAX_SESSIONS = 10_000;

    /** Reaches the other brokers. */
    public interface Peers {
        /** Blocks, and throws {@link RequestException}. */
        CheckConsoleSession.Result ask(BrokerId broker, CheckConsoleSession request) throws InterruptedException;
    }

    private record BrowserSession(Session session, Instant end) {}

    private record CheckedSession(String user, boolean isByCertificate, boolean isBroker, Set<String> groups)
            implements Session {}

    private final BrokerId self;
    private final Supplier<List<BrokerInfo>> brokers;
    private final Peers peers;
    private final InstantSource clock;
    private final SecureRandom random = new SecureRandom();
    private final Map<String, BrowserSession> byDigest = new HashMap<>();
    private final Map<String, SequencedSet<String>> byUser = new HashMap<>();

    /** Starts with no sessions. */
    public BrowserSessions(BrokerId self, Supplier<List<BrokerInfo>> brokers, Peers peers, InstantSource clock) {
        this.self = self;
        this.brokers = brokers;
        this.peers = peers;
        this.clock = clock;
    }

    /** Returns the {@code Authorization} header value for later requests. A token cannot be exchanged for a longer-lived one. */
    synchronized String begin(HttpRequest request, Session session) {
        if (hasToken(request)) {
            return request.header("authorization");
        }
        byte[] token = new byte[32];
        random.nextBytes(token);
        String header = SCHEME + HexFormat.of().formatHex(token) + "@" + self.value();
        byDigest.put(digest(header), new BrowserSession(session, clock.instant().plus(LIFETIME)));
        byUser.computeIfAbsent(session.user(), _ -> new LinkedHashSet<>()).add(digest(header));
        if (byDigest.size() > MAX_SESSIONS) {
            forget(Collections.max(byUser.values(), Comparator.comparingInt(Set::size))
                    .getFirst());
        }
        return header;
    }

    /** Empty if the request has no token. Throws {@link RequestException} if its token is invalid. */
    Optional<Session> find(HttpRequest request) throws InterruptedException {
        return hasToken(request) ? Optional.of(sessionOf(request, false)) : Optional.empty();
    }

    void end(HttpRequest request) throws InterruptedException {
        if (hasToken(request)) {
            var _ = sessionOf(request, true);
        }
    }

    /** Responds to another broker. An expired session is not an error, which that broker would mistake for the end of its own login. */
    public CheckConsoleSession.Result respond(CheckConsoleSession request) {
        return own(request)
                .map(session -> new CheckConsoleSession.Result(
                        session.user(), session.isByCertificate(), session.isBroker(), session.groups()))
                .orElse(new CheckConsoleSession.Result("", false, false, Set.of()));
    }

    private Session sessionOf(HttpRequest request, boolean logsOut) throws InterruptedException {
        String header = request.header("authorization");
        String issuer = header.substring(header.indexOf('@') + 1);
        CheckConsoleSession question = new CheckConsoleSession(digest(header), logsOut);
        if (issuer.equals(self.value())) {
            return own(question).orElseThrow(BrowserSessions::ended);
        }
        BrokerInfo broker = brokers.get().stream()
                .filter(each -> each.alive() && each.id().value().equals(issuer))
                .findFirst()
                .orElseThrow(BrowserSessions::ended);
        CheckConsoleSession.Result found = peers.ask(broker.id(), question);
        if (found.user().isEmpty()) {
            throw ended();
        }
        return new CheckedSession(found.user(), found.byCertificate(), found.asBroker(), found.groups());
    }

    private synchronized Optional<Session> own(CheckConsoleSession request) {
        BrowserSession visit = byDigest.get(request.digest());
        if (visit == null
                || clock.instant().isAfter(visit.end())
                || visit.session().ended().isPresent()) {
            return Optional.empty();
        }
        if (request.logsOut()) {
            forget(request.digest());
        }
        return Optional.of(visit.session());
    }

    private void forget(String digest) {
        BrowserSession visit = byDigest.remove(digest);
        if (visit != null) {
            byUser.computeIfPresent(
                    visit.session().user(), (_, tokens) -> tokens.remove(digest) && tokens.isEmpty() ? null : tokens);
        }
    }

    private static boolean hasToken(HttpRequest request) {
        return request.header("authorization").startsWith(SCHEME)
                && request.peer().tls().isPresent();
    }

    /** With {@code security=allowed}, brokers may talk without TLS, and an intercepted digest must not open a session. */
    private static String digest(String header) {
        return HexFormat.of().formatHex(ScramMechanism.SHA_256.hash(header.getBytes(StandardCharsets.UTF_8)));
    }

    private static RequestException ended() {
        return new RequestException(ErrorCode.SESSION_ENDED, "your session has ended; log in again");
    }
}
