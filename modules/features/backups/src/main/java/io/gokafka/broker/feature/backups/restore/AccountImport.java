package io.gokafka.broker.feature.backups.restore;

import io.gokafka.api.request.AlterUser;
import io.gokafka.api.security.Operation;
import io.gokafka.api.security.Right;
import io.gokafka.api.security.ScramCredential;
import io.gokafka.api.security.SecurityMode;
import io.gokafka.broker.dynamic.BrokerConfigs;
import io.gokafka.broker.feature.backups.store.Manifest;
import io.gokafka.broker.feature.backups.store.UserDeletions;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.ClusterRecord;
import io.gokafka.broker.metadata.SecurityImage;
import io.gokafka.broker.request.ClusterCaller;
import io.gokafka.broker.state.FeatureLevel;
import io.gokafka.broker.text.Printable;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Gatherers;

/** Restores a backup's users and cluster-wide settings. No request exports these, because users have password hashes. */
record AccountImport(ClusterCaller cluster, Manifest manifest, boolean isOwnHistory, String importer) {
    private static final int USERS_AT_ONCE = 200;

    static boolean hasSecurity(ClusterCaller cluster) {
        return cluster.kernel().security().authorizer().mode() != SecurityMode.OFF;
    }

    /** Notes what will still differ from the backup. The notes are the same before and after {@link #run}. */
    void addNotes(Notes notes) {
        Map<String, String> present = cluster.image().brokerConfigs().cluster();
        BrokerConfigs.withoutName(manifest.settings()).forEach((name, value) -> {
            if (!present.getOrDefault(name, value).equals(value)) {
                notes.add(
                        "These cluster-wide broker settings keep their current values",
                        name + "=" + present.get(name) + " (" + value + " in the backup)");
            }
        });
        if (hasSecurity(cluster)) {
            SecurityImage here = cluster.image().security();
            manifest.users().forEach((name, stored) -> {
                List<ScramCredential> after =
                        isRestored(here, name) ? stored : here.users().getOrDefault(name, List.of());
                boolean isInitial =
                        !cluster.kernel().security().users().initial(name).isEmpty();
                userNote(stored, after, isInitial && !isOwnHistory).ifPresent(heading -> notes.add(heading, name));
            });
        } else if (!manifest.users().isEmpty()) {
            notes.add("Users are not restored because this cluster runs with security=off.");
        }
    }

    /**
     * A change that was made on this cluster wins over the backup, and the backup wins over the initial users file. If this cluster
     * has had all of the backup's users, one can only be missing here because its password was removed since.
     */
    private boolean isRestored(SecurityImage here, String name) {
        return !isOwnHistory && !here.users().containsKey(name);
    }

    /**
     * Hashes with different salts cannot show whether two passwords are equal. A deleted user has no credentials. Pure.
     *
     * @param after the user's credentials after the restore
     * @param isInitial whether this is a new cluster whose initial users file contains the user
     */
    static Optional<String> userNote(List<ScramCredential> stored, List<ScramCredential> after, boolean isInitial) {
        if (Set.copyOf(stored).equals(Set.copyOf(after))) {
            return Optional.of(
                            stored.isEmpty()
                                    ? "These users lose their password from initial-users-file, because it was removed before the backup"
                                    : "These users get their password from the backup instead of initial-users-file")
                    .filter(_ -> isInitial);
        }
        if (after.isEmpty()) {
            return Optional.of("Users deleted from this cluster are not restored");
        }
        return Optional.of(
                stored.isEmpty()
                        ? "These users were deleted before the backup, but keep the password that was set on this cluster"
                        : "These users keep the password that was set on this cluster");
    }

    void run() throws InterruptedException {
        cluster.change(this::settings);
        if (!hasSecurity(cluster)) {
            return;
        }
        for (List<Map.Entry<String, Long>> some : UserDeletions.of(manifest).entrySet().stream()
                .gather(Gatherers.windowFixed(USERS_AT_ONCE))
                .toList()) {
            cluster.change(image -> deletions(image, some));
        }
        SecurityImage here = cluster.image().security();
        List<String> missing = manifest.users().keySet().stream()
                .filter(name -> isRestored(here, name))
                .toList();
        for (List<String> some :
                missing.stream().gather(Gatherers.windowFixed(USERS_AT_ONCE)).toList()) {
            cluster.change(image -> users(image, some));
            cluster.audit(
                    importer,
                    Right.cluster(Operation.ALTER),
                    AlterUser.class,
                    some.stream().map(name -> "user " + Printable.text(name)));
        }
    }

    private List<ClusterRecord> settings(ClusterImage image) {
        Map<String, String> present = image.brokerConfigs().cluster();
        Map<String, String> all = new TreeMap<>(BrokerConfigs.withoutName(manifest.settings()));
        all.putAll(present);
        return all.equals(present) ? List.of() : List.of(new ClusterRecord.BrokerConfigured(Optional.empty(), all));
    }

    private static List<ClusterRecord> deletions(ClusterImage image, List<Map.Entry<String, Long>> times) {
        return times.stream()
                .filter(_ -> image.level().includes(FeatureLevel.REMOVALS))
                .filter(each -> each.getValue() > image.security().deletions().getOrDefault(each.getKey(), 0L))
                .<ClusterRecord>map(each -> new ClusterRecord.UserDeleted(each.getKey(), each.getValue()))
                .toList();
    }

    private List<ClusterRecord> users(ClusterImage image, List<String> names) {
        return names.stream()
                .filter(name -> isRestored(image.security(), name))
                .<ClusterRecord>map(name -> {
                    List<ScramCredential> credentials = manifest.users().getOrDefault(name, List.of());
                    return new ClusterRecord.UserChanged(name, credentials, credentials.isEmpty());
                })
                .toList();
    }
}
