package io.gokafka.api.security;

import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Whom a quota is for: a user, a client id, or a client id of a user. All connections that fit share it.
 *
 * @param user a user's name, or {@link #DEFAULT}; absent when the user does not matter
 * @param clientId a client id, or {@link #DEFAULT}; absent when the client id does not matter
 */
public record QuotaEntity(Optional<String> user, Optional<String> clientId) {
    /** In place of a name: each user or client id that has no quota of its own gets this one for itself. */
    public static final String DEFAULT = "";

    /** For people: {@code user 'billing', each client id}. */
    @Override
    public String toString() {
        return Stream.of(user.map(name -> text("user", name)), clientId.map(name -> text("client id", name)))
                .flatMap(Optional::stream)
                .collect(Collectors.joining(", "));
    }

    private static String text(String kind, String name) {
        return name.equals(DEFAULT) ? "each " + kind : kind + " '" + name + "'";
    }
}
