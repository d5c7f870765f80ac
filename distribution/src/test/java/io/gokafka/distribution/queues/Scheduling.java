package io.gokafka.distribution.queues;

/** Some jobs come from a schedule topic. These jobs arrive before the steps of the other features, and so meet those steps. */
record Scheduling() implements Feature {
    @Override
    public void configure(Settings settings) {
        settings.group.put("share.isolation.level", "read_committed");
    }

    @Override
    public void prepare(TestQueue queue) {
        queue.createScheduleTopic();
    }

    @Override
    public void whileIdle(TestQueue queue) {
        queue.writeBySchedule();
    }

    @Override
    public boolean hadEffect(History history) {
        return history.attempts().stream()
                .anyMatch(attempt -> history.settings().scheduledJobs.contains(Job.idOf(attempt)));
    }
}
