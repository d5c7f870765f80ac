package io.gokafka.api.security;

import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The subject of a quota: a user, a client ID, a user's client ID, or an IP address. All matching connections share the quota.
 *
 * @param user a user's name, or {@link #DEFAULT}; empty to match regardless of user
 * @param clientId a client ID, or {@link #DEFAULT}; empty to match regardless of client ID
 * @param ip an IP address, or {@link #DEFAULT}; present only if the other two are empty
 */
public record QuotaEntity(Optional<String> user, Optional<String> clientId, Optional<String> ip) {
    /** Used instead of a name to give a separate quota of this size to each user, client ID or address that has none of its own. */
    public static final String DEFAULT = "";

    /** Creates the entity for a user, a client ID or both. */
    public QuotaEntity(Optional<String> user, Optional<String> clientId) {
        this(user, clientId, Optional.empty());
    }

    /** Creates the entity for an IP address, or for each address with {@link #DEFAULT}. */
    public static QuotaEntity ofIp(String ip) {
        return new QuotaEntity(Optional.empty(), Optional.empty(), Optional.of(ip));
    }

    /** A human-readable form, such as {@code user 'billing', each client id}. */
    @Override
    public String toString() {
        return Stream.of(
                        user.map(name -> text("user", name)),
                        clientId.map(name -> text("client id", name)),
                        ip.map(name -> text("IP address", name)))
                .flatMap(Optional::stream)
                .collect(Collectors.joining(", "));
    }

    private static String text(String kind, String name) {
        return name.equals(DEFAULT) ? "each " + kind : kind + " '" + name + "'";
    }
}
