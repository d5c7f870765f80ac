package io.gokafka.distribution.queues;

import io.gokafka.kit.queue.QueueHistory.Counters;
import java.util.Map;

/** Compaction removes jobs that wait. It begins late, so that fairness is measured on a whole backlog. */
record Compaction() implements Feature {
    static final Map<String, String> EAGER =
            Map.of("cleanup.policy", "compact,delete", "segment.ms", "1000", "min.cleanable.dirty.ratio", "0.01");

    @Override
    public void configure(Settings settings) {
        settings.removesJobs = true;
        settings.topic.putAll(EAGER);
        settings.topic.put("min.compaction.lag.ms", "3600000");
    }

    @Override
    public void whileIdle(TestQueue queue) {
        queue.alterTopic("min.compaction.lag.ms", "0");
        queue.writeUntilAWaitingJobIsRemoved();
    }

    @Override
    public boolean hadEffect(History history) {
        return history.total(Counters::expired) > 0;
    }
}
