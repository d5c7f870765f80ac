package io.gokafka.distribution.queues;

/** The group drops its dead jobs. */
record NoDeadLetters() implements Feature {
    @Override
    public boolean hadEffect(History history) {
        return history.total(History.Counts::dropped) > 0;
    }
}
