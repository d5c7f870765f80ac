package io.gokafka.api.source;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What one broker of a {@link Source} demands of its clients. Immutable.
 *
 * @param superUsers the users who need no ACL; empty when the broker has such users, and hides their names
 * @param listeners the listeners that clients can reach; none when the broker does not tell
 * @param settings the settings whose values the broker tells, under Kafka's names
 */
public record SourceBroker(
        WithoutAcl withoutAcl,
        Optional<Set<String>> superUsers,
        List<Listener> listeners,
        Map<String, String> settings) {
    public SourceBroker {
        superUsers = superUsers.map(Set::copyOf);
        listeners = List.copyOf(listeners);
        settings = Map.copyOf(settings);
    }

    /** Who may use a resource that no ACL names. */
    public enum WithoutAcl {
        /** Only super users. */
        DENIED,
        /** Everybody, by {@code allow.everyone.if.no.acl.found=true}. */
        ALLOWED,
        /** The broker has that setting, and hides the value. */
        HIDDEN,
        /** Everybody, because the broker checks no rights. */
        NO_AUTHORIZER
    }

    /**
     * A listener.
     *
     * @param protocol as Kafka's {@code security.protocol}
     * @param mechanisms the SASL mechanisms; none for a protocol without SASL
     */
    public record Listener(String name, String protocol, Set<String> mechanisms) {
        public Listener {
            mechanisms = Set.copyOf(mechanisms);
        }
    }
}
