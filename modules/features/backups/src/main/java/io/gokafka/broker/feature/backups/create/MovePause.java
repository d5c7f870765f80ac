package io.gokafka.broker.feature.backups.create;

import io.gokafka.api.BrokerId;
import io.gokafka.api.BrokerInfo;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.request.ClusterCaller;
import io.gokafka.common.request.PinLogs;
import java.time.Duration;
import java.util.List;
import java.util.UUID;

/**
 * Pauses reassignments and leadership transfers on all brokers, so that leaders and coordinators stay put during a cut. This only saves
 * retries, because the backup verifies every leadership anyway. Not thread-safe.
 */
record MovePause(ClusterCaller cluster, UUID id, List<BrokerId> brokers) {
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    static MovePause begin(ClusterCaller cluster) throws InterruptedException {
        List<BrokerId> alive = cluster.kernel().directory().brokers().stream()
                .filter(BrokerInfo::alive)
                .map(BrokerInfo::id)
                .toList();
        MovePause pause = new MovePause(cluster, UUID.randomUUID(), alive);
        pause.send(PinLogs.Step.PIN);
        return pause;
    }

    void end() throws InterruptedException {
        send(PinLogs.Step.RELEASE);
    }

    private void send(PinLogs.Step step) throws InterruptedException {
        ClusterCaller.forEach(brokers, broker -> {
            try {
                var _ = cluster.ask(broker, new PinLogs(id, step, List.of()), TIMEOUT);
            } catch (RequestException _) {
                // The pause expires anyway.
            }
        });
    }
}
