package io.gokafka.broker.feature.management.console;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.security.Session;
import io.gokafka.broker.http.HttpRequest;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;

/**
 * The logins of browsers. A browser trades its password for a random token, so that it need not keep the password. A token lasts twelve
 * hours, on this broker, and no longer than the session behind it. Safe for use by several threads.
 */
final class Visits {
    private static final String SCHEME = "Console ";
    private static final Duration LIFETIME = Duration.ofHours(12);

    /** Beyond this many tokens, the user with the most loses its oldest. So no user can end the logins of others. */
    static final int MOST = 10_000;

    private record Visit(Session session, Instant end) {}

    private final InstantSource clock;
    private final SecureRandom random = new SecureRandom();
    private final Map<String, Visit> byHeader = new HashMap<>();
    private final Map<String, SequencedSet<String>> byUser = new HashMap<>();

    Visits(InstantSource clock) {
        this.clock = clock;
    }

    /** The value of the {@code Authorization} header for later requests. A token cannot be traded for one that lasts longer. */
    synchronized String begin(HttpRequest request, Session session) {
        if (find(request).isPresent()) {
            return request.header("authorization");
        }
        byte[] token = new byte[32];
        random.nextBytes(token);
        String header = SCHEME + HexFormat.of().formatHex(token);
        byHeader.put(header, new Visit(session, clock.instant().plus(LIFETIME)));
        byUser.computeIfAbsent(session.user(), _ -> new LinkedHashSet<>()).add(header);
        if (byHeader.size() > MOST) {
            forget(Collections.max(byUser.values(), Comparator.comparingInt(Set::size))
                    .getFirst());
        }
        return header;
    }

    private void forget(String header) {
        Visit visit = byHeader.remove(header);
        if (visit != null) {
            byUser.computeIfPresent(
                    visit.session().user(), (_, tokens) -> tokens.remove(header) && tokens.isEmpty() ? null : tokens);
        }
    }

    /** Empty when the request has no token; throws {@link RequestException} when it has one that does not count. */
    synchronized Optional<Session> find(HttpRequest request) {
        String header = request.header("authorization");
        if (!header.startsWith(SCHEME) || request.peer().tls().isEmpty()) {
            return Optional.empty();
        }
        Visit visit = byHeader.get(header);
        if (visit == null
                || clock.instant().isAfter(visit.end())
                || visit.session().ended().isPresent()) {
            throw new RequestException(ErrorCode.SESSION_ENDED, "the session has ended; log in again");
        }
        return Optional.of(visit.session());
    }

    synchronized void end(HttpRequest request) {
        forget(request.header("authorization"));
    }
}
