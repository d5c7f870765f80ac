package io.gokafka.broker.metadata;

import io.gokafka.api.security.Acl;
import io.gokafka.api.security.QuotaEntity;
import io.gokafka.api.security.QuotaType;
import io.gokafka.api.security.ScramCredential;
import io.gokafka.broker.state.FeatureLevel;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * An immutable snapshot of users, ACLs and quotas. The same instance is reused until one of them changes.
 *
 * @param acls the ACLs, oldest first
 * @param revoked the most recent allow ACLs that were removed and not added again, oldest first
 * @param users credentials by user; an empty list is the tombstone of a deleted user
 * @param passwordChanges how each user's credentials were set; has no entry for a user stored by an earlier version
 * @param deletions when each user was last deleted, in epoch milliseconds; recorded from {@link FeatureLevel#REMOVALS} on
 * @param quotas limits by entity; an entity without limits has no entry
 */
public record SecurityImage(
        List<Acl> acls,
        List<Acl> revoked,
        Map<String, List<ScramCredential>> users,
        Map<String, PasswordChange> passwordChanges,
        Map<String, Long> deletions,
        Map<QuotaEntity, Map<QuotaType, Double>> quotas) {
    /** No users, ACLs or quotas. */
    public static final SecurityImage EMPTY =
            new SecurityImage(List.of(), List.of(), Map.of(), Map.of(), Map.of(), Map.of());

    /**
     * A user's password. Falls back to {@code initial}, the credentials from the initial users file, if the metadata has no entry for the
     * user.
     */
    public Password password(String user, List<ScramCredential> initial) {
        return new Password(users.getOrDefault(user, initial), Optional.ofNullable(passwordChanges.get(user)));
    }

    /**
     * Whether a user was deleted and has not been recreated. A user from the initial users file also has a tombstone if only its password
     * was removed, so it counts as deleted only once a deletion is recorded.
     */
    public boolean isDeleted(String user, List<ScramCredential> initial) {
        List<ScramCredential> stored = users.get(user);
        return stored != null && stored.isEmpty() && (initial.isEmpty() || deletions.containsKey(user));
    }
}
