package io.gokafka.broker.feature.schedule.topic;

import io.gokafka.api.request.RequestContext;
import io.gokafka.api.security.Session;
import io.gokafka.broker.text.Hosts;
import java.util.Optional;

/**
 * The user who set a schedule topic's target.
 *
 * @param host where the user made the change from, for ACLs that name a host
 */
record ScheduleOwner(String user, String host, boolean isByCertificate) implements Session {
    private static final String BY_CERTIFICATE = " by certificate";

    static ScheduleOwner of(RequestContext client) {
        return new ScheduleOwner(
                client.session().user(),
                Hosts.of(client.remote()),
                client.session().isByCertificate());
    }

    /** Parses a {@link #text}, where an empty one means no owner. Throws {@link IllegalArgumentException}. */
    static Optional<ScheduleOwner> parse(String text) {
        if (text.isBlank()) {
            return Optional.empty();
        }
        int at = text.lastIndexOf('@');
        if (at < 1) {
            throw new IllegalArgumentException("the value must specify a user and a host");
        }
        String origin = text.substring(at + 1).strip();
        return Optional.of(new ScheduleOwner(
                text.substring(0, at), origin.replace(BY_CERTIFICATE, ""), origin.endsWith(BY_CERTIFICATE)));
    }

    String text() {
        return user + "@" + host + (isByCertificate ? BY_CERTIFICATE : "");
    }

    RequestContext context() {
        return new RequestContext("", "[" + host + "]:0").with(this);
    }
}
