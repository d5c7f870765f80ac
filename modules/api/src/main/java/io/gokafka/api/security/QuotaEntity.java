package io.gokafka.api.security;

import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Whom a quota is for: a user, a client id, a client id of a user, or an IP address. All connections that fit share it.
 *
 * @param user a user's name, or {@link #DEFAULT}; absent when the user does not matter
 * @param clientId a client id, or {@link #DEFAULT}; absent when the client id does not matter
 * @param ip an IP address, or {@link #DEFAULT}; present only when the other two are absent
 */
public record QuotaEntity(Optional<String> user, Optional<String> clientId, Optional<String> ip) {
    /** In place of a name: each user, client id or address that has no quota of its own gets this one for itself. */
    public static final String DEFAULT = "";

    /** Of a user, a client id, or both. */
    public QuotaEntity(Optional<String> user, Optional<String> clientId) {
        this(user, clientId, Optional.empty());
    }

    /** Of an IP address, or of each address for {@link #DEFAULT}. */
    public static QuotaEntity ofIp(String ip) {
        return new QuotaEntity(Optional.empty(), Optional.empty(), Optional.of(ip));
    }

    /** For people: {@code user 'billing', each client id}. */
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
