package io.gokafka.distribution.queues;

/** Jobs are written in transactions, and some of these are aborted. */
record Transactions() implements Feature {
    @Override
    public void configure(Settings settings) {
        settings.transactional = true;
        settings.group.put("share.isolation.level", "read_committed");
    }

    @Override
    public boolean hadEffect(History history) {
        return history.jobs().stream().anyMatch(Job::aborted);
    }
}
