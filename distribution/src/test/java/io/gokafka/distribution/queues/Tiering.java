package io.gokafka.distribution.queues;

import io.gokafka.distribution.Await;
import java.util.Map;

/** Jobs leave the disks while they wait, so workers and dead letters read them from the object store. */
record Tiering() implements Feature {
    @Override
    public void configure(Settings settings) {
        settings.topic.putAll(Map.of("remote.storage.enable", "true", "local.retention.bytes", "0"));
    }

    @Override
    public void whileIdle(TestQueue queue) {
        Await.until(
                queue.name + " has jobs that only the store has",
                Brokers.TIMEOUT,
                () -> queue.client.tiering().describe(queue.name).partitions().stream()
                        .anyMatch(each -> each.localStartOffset() > 0));
    }

    @Override
    public boolean hadEffect(History history) {
        return !history.attempts().isEmpty();
    }
}
