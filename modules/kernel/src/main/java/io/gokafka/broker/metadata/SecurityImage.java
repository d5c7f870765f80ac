package io.gokafka.broker.metadata;

import io.gokafka.api.security.Acl;
import io.gokafka.api.security.QuotaEntity;
import io.gokafka.api.security.QuotaType;
import io.gokafka.api.security.ScramCredential;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Users, rules and quotas at one moment. Immutable, and the same object until one of them changes.
 *
 * @param acls the rules, oldest first
 * @param revoked the latest allow rules that were removed and not added again, oldest first
 * @param users credentials by user; an empty list stands for a user that was deleted
 * @param passwordChanges how the credentials were set, by user; a user that an earlier version has stored is missing
 * @param quotas limits by entity; none is empty
 */
public record SecurityImage(
        List<Acl> acls,
        List<Acl> revoked,
        Map<String, List<ScramCredential>> users,
        Map<String, PasswordChange> passwordChanges,
        Map<QuotaEntity, Map<QuotaType, Double>> quotas) {
    /** Nothing is set. */
    public static final SecurityImage EMPTY = new SecurityImage(List.of(), List.of(), Map.of(), Map.of(), Map.of());

    /** A user's password; {@code initial} are the user's credentials in the file of initial users. */
    public Password password(String user, List<ScramCredential> initial) {
        return new Password(users.getOrDefault(user, initial), Optional.ofNullable(passwordChanges.get(user)));
    }
}
