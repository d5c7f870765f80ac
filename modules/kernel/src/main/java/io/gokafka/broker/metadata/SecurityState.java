package io.gokafka.broker.metadata;

import io.gokafka.api.security.Acl;
import io.gokafka.api.security.QuotaEntity;
import io.gokafka.api.security.QuotaType;
import io.gokafka.api.security.ScramCredential;
import io.gokafka.broker.metadata.ClusterRecord.AclsChanged;
import io.gokafka.broker.metadata.ClusterRecord.QuotasChanged;
import io.gokafka.broker.metadata.ClusterRecord.UserChanged;
import io.gokafka.broker.metadata.ClusterRecord.UserDeleted;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The users, ACLs and quotas in the cluster metadata. Confined to the thread of its {@link ClusterState}. */
public final class SecurityState {
    private static final int MAX_REVOKED = 1000;

    /** The ACLs in force, oldest first. */
    private final Set<Acl> acls = new LinkedHashSet<>();

    /** The last {@link #MAX_REVOKED} allow ACLs that were removed, oldest first. Never overlaps {@link #acls}. */
    private final SequencedSet<Acl> revoked = new LinkedHashSet<>();

    /** Credentials by user. An empty list is a tombstone, which overrides the initial users file. */
    private final Map<String, List<ScramCredential>> users = new HashMap<>();

    /** The {@link PasswordChange} of each user whose latest record had one. */
    private final Map<String, PasswordChange> passwordChanges = new HashMap<>();

    /** When each user was last deleted, in epoch milliseconds. An entry outlives the user's recreation. */
    private final Map<String, Long> deletions = new HashMap<>();

    /** Limits by entity. An entity without limits has no entry. */
    private final Map<QuotaEntity, Map<QuotaType, Double>> quotas = new HashMap<>();

    private @Nullable SecurityImage published;

    void apply(AclsChanged change) {
        published = null;
        change.removed().forEach(acls::remove);
        acls.addAll(change.added());
        change.removed().stream().filter(Acl::allows).forEach(revoked::addLast);
        change.added().forEach(revoked::remove);
        while (revoked.size() > MAX_REVOKED) {
            revoked.removeFirst();
        }
    }

    public void apply(UserChanged change) {
        published = null;
        passwordChanges.compute(change.name(), (_, _) -> change.change().orElse(null));
        if (change.credentials().isEmpty() && !change.isRemembered()) {
            users.remove(change.name());
        } else {
            users.put(change.name(), change.credentials());
        }
    }

    public void apply(UserDeleted deletion) {
        published = null;
        deletions.merge(deletion.name(), deletion.timeMillis(), Math::max);
    }

    void apply(QuotasChanged change) {
        published = null;
        if (change.quotas().isEmpty()) {
            quotas.remove(change.entity());
        } else {
            quotas.put(change.entity(), change.quotas());
        }
    }

    void clear() {
        published = null;
        acls.clear();
        revoked.clear();
        users.clear();
        passwordChanges.clear();
        deletions.clear();
        quotas.clear();
    }

    SecurityImage view() {
        if (published == null) {
            published = new SecurityImage(
                    List.copyOf(acls),
                    List.copyOf(revoked),
                    Collections.unmodifiableMap(new HashMap<>(users)),
                    Collections.unmodifiableMap(new HashMap<>(passwordChanges)),
                    Collections.unmodifiableMap(new HashMap<>(deletions)),
                    Collections.unmodifiableMap(new HashMap<>(quotas)));
        }
        return published;
    }

    /** The records that rebuild this state in a snapshot. Empty while nothing is set, because earlier versions could not read them. */
    public List<ClusterRecord> records() {
        List<ClusterRecord> records = new ArrayList<>();
        if (!acls.isEmpty() || !revoked.isEmpty()) { // earlier versions ignore the removal of an unknown ACL
            records.add(new AclsChanged(List.copyOf(revoked), List.copyOf(acls)));
        }
        users.forEach((name, credentials) -> records.add(new UserChanged(
                name, credentials, credentials.isEmpty(), Optional.ofNullable(passwordChanges.get(name)))));
        deletions.forEach((name, time) -> records.add(new UserDeleted(name, time)));
        quotas.forEach((entity, limits) -> records.add(new QuotasChanged(entity, limits)));
        return records;
    }
}
