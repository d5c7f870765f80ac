package io.gokafka.distribution.queues;

import io.gokafka.kit.queue.QueueHistory.Counters;

/** The group drops its dead jobs. */
record NoDeadLetters() implements Feature {
    @Override
    public boolean hadEffect(History history) {
        return history.total(Counters::dropped) > 0;
    }
}
