package io.gokafka.distribution.queues;

/** The topic gets further partitions while workers run. */
record AddedPartitions() implements Feature {
    @Override
    public void whileBusy(TestQueue queue) {
        queue.settings.partitions += 2;
        queue.client.topics().addPartitions(queue.name, queue.settings.partitions);
        queue.awaitLeaders();
    }

    @Override
    public boolean hadEffect(History history) {
        int last = history.settings().partitions - 1;
        return history.attempts().stream().anyMatch(each -> each.partition().partition() == last);
    }
}
