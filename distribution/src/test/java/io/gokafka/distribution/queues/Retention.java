package io.gokafka.distribution.queues;

import io.gokafka.kit.queue.QueueHistory.Counters;

/** Retention deletes jobs that wait, and then races the workers. It begins late, so that fairness is measured on a whole backlog. */
record Retention() implements Feature {
    @Override
    public void configure(Settings settings) {
        settings.removesJobs = true;
        settings.topic.put("segment.ms", "1000");
    }

    @Override
    public void whileIdle(TestQueue queue) {
        queue.alterTopic("retention.ms", "1000");
        queue.writeUntilAWaitingJobIsRemoved();
    }

    @Override
    public boolean hadEffect(History history) {
        return history.total(Counters::expired) > 0;
    }
}
