package io.gokafka.broker.console;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.security.Session;
import io.gokafka.broker.http.HttpRequest;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * The logins of browsers. A browser trades its password for a random token, so that it need not keep the password. A token lasts twelve
 * hours, on this broker, and no longer than the session behind it. Safe for use by several threads.
 */
final class Visits {
    private static final String SCHEME = "Console ";
    private static final Duration LIFETIME = Duration.ofHours(12);
    private static final int MOST = 10_000;

    private record Visit(Session session, Instant end) {}

    private final InstantSource clock;
    private final SequencedMap<String, Visit> byHeader = new LinkedHashMap<>();

    Visits(InstantSource clock) {
        this.clock = clock;
    }

    /** The value of the {@code Authorization} header for later requests. A token cannot be traded for one that lasts longer. */
    synchronized String begin(HttpRequest request, Session session) {
        if (find(request).isPresent()) {
            return request.header("authorization");
        }
        byte[] token = new byte[32];
        new SecureRandom().nextBytes(token);
        String header = SCHEME + HexFormat.of().formatHex(token);
        byHeader.put(header, new Visit(session, clock.instant().plus(LIFETIME)));
        if (byHeader.size() > MOST) {
            byHeader.pollFirstEntry();
        }
        return header;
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
        byHeader.remove(request.header("authorization"));
    }
}
