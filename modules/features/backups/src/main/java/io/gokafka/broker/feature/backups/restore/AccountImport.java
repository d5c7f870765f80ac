package io.gokafka.broker.feature.backups.restore;

import io.gokafka.api.request.AlterUser;
import io.gokafka.api.security.Operation;
import io.gokafka.api.security.Right;
import io.gokafka.api.security.ScramCredential;
import io.gokafka.api.security.SecurityMode;
import io.gokafka.broker.feature.backups.store.Point;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.ClusterRecord;
import io.gokafka.broker.request.ClusterCaller;
import io.gokafka.broker.text.Printable;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Gatherers;

/** Adds a point's users, and its settings for all brokers. No request exports those, because users have password hashes. */
record AccountImport(ClusterCaller cluster, Point point, String importer) {
    private static final int USERS_AT_ONCE = 200;

    static boolean hasSecurity(ClusterCaller cluster) {
        return cluster.kernel().security().authorizer().mode() != SecurityMode.OFF;
    }

    /** Returns what is left out. */
    List<String> run() throws InterruptedException {
        cluster.change(this::settings);
        if (point.users().isEmpty()) {
            return List.of();
        }
        if (!hasSecurity(cluster)) {
            return List.of("The users are left out, because this cluster runs with security=off.");
        }
        // The operator's own password stays, and so does a deletion that was made here.
        Set<String> here = Set.copyOf(cluster.kernel().security().users().names());
        List<String> missing = point.users().keySet().stream()
                .filter(name -> !here.contains(name))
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
        return List.of();
    }

    private List<ClusterRecord> settings(ClusterImage image) {
        Map<String, String> present = image.brokerConfigs().cluster();
        Map<String, String> all = new TreeMap<>(RestorePlan.within(point.settings(), RestorePlan.brokers(image)));
        all.putAll(present);
        return all.equals(present) ? List.of() : List.of(new ClusterRecord.BrokerConfigured(Optional.empty(), all));
    }

    private List<ClusterRecord> users(ClusterImage image, List<String> names) {
        return names.stream()
                .filter(name -> !image.security().users().containsKey(name))
                .<ClusterRecord>map(name -> {
                    List<ScramCredential> credentials = point.users().getOrDefault(name, List.of());
                    return new ClusterRecord.UserChanged(name, credentials, credentials.isEmpty());
                })
                .toList();
    }
}
