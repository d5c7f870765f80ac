package io.gokafka.distribution.queues;

import java.util.Map;

/** Jobs leave the disks while they wait, so workers and dead letters read them from the object store. */
record Tiering() implements Feature {
    @Override
    public void configure(Settings settings) {
        settings.topic.putAll(Map.of("remote.storage.enable", "true", "local.retention.bytes", "0"));
    }

    @Override
    public void whileIdle(TestQueue queue) {
        queue.awaitAWaitingJobThatOnlyTheStoreHas();
    }

    @Override
    public boolean hadEffect(History history) {
        return history.attempts().stream().anyMatch(attempt -> history.tiered().contains(Job.idOf(attempt)));
    }
}
