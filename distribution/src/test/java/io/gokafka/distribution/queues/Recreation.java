package io.gokafka.distribution.queues;

/** The topic is deleted and created again while workers run. */
record Recreation() implements Feature {
    @Override
    public void whileBusy(TestQueue queue) {
        queue.client.topics().delete(queue.name);
        queue.createTopic();
    }

    @Override
    public boolean hadEffect(History history) {
        return history.jobs().stream().anyMatch(history::isOfDeletedTopic);
    }
}
