package io.gokafka.broker.feature.backups.create;

import io.gokafka.api.BrokerId;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.common.request.PinLogs;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * A consistent cut of the cluster.
 *
 * @param time in epoch milliseconds
 * @param hold how long transaction commits were delayed
 * @param logs grouped by the broker that pinned them
 * @param positions the exported parts of all groups, by kind of state
 */
record Cut(
        ClusterImage image,
        long time,
        Duration hold,
        Map<BrokerId, List<PinLogs.Noted>> logs,
        Map<String, Map<String, byte[]>> positions) {
    List<PinLogs.Noted> allLogs() {
        return logs.values().stream().flatMap(List::stream).toList();
    }
}
