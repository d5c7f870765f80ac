package io.gokafka.broker.feature.backups.store;

import io.gokafka.api.BrokerId;
import io.gokafka.api.BrokerInfo;
import io.gokafka.api.objects.ObjectStoreException;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.FindObject;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.request.ClusterCaller;
import java.time.Duration;
import java.util.List;

/** Checks that all brokers see the same store. */
public final class StoreChecks {
    /** Longer than a plugin waits for its store. */
    public static final Duration STORE_TIMEOUT = Duration.ofMinutes(4);

    private StoreChecks() {}

    /**
     * Has each reachable broker look for an object that this broker sees. A broker that does not answer is passed over.
     *
     * @param store as in {@link FindObject}
     */
    public static void requireShared(ClusterCaller cluster, String store, Archive archive, String key)
            throws InterruptedException {
        List<BrokerId> others = cluster.kernel().directory().brokers().stream()
                .filter(BrokerInfo::alive)
                .map(BrokerInfo::id)
                .filter(id -> !id.equals(cluster.kernel().self()))
                .toList();
        Parallel.forEach(others, others.size(), broker -> {
            if (!mayFind(cluster, broker, new FindObject(store, key))) {
                throw ObjectStoreException.refused("broker " + broker + " does not see what broker "
                        + cluster.kernel().self() + " sees in " + archive.url()
                        + ": all brokers must share the store. Mount one network folder on all of them, or use S3");
            }
        });
    }

    private static boolean mayFind(ClusterCaller cluster, BrokerId broker, FindObject request)
            throws InterruptedException {
        try {
            return cluster.ask(broker, request, Duration.ofSeconds(20)).exists();
        } catch (RequestException e) {
            if (e.code() == ErrorCode.OBJECT_STORE_FAILED) {
                throw ObjectStoreException.refused(
                        "broker " + broker + ": " + e.failure().message());
            }
            return true;
        }
    }
}
