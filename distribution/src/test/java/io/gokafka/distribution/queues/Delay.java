package io.gokafka.distribution.queues;

/** The topic holds each job back. */
record Delay() implements Feature {
    @Override
    public void configure(Settings settings) {
        settings.topic.put(Settings.DELAY, "1500");
        settings.topic.put("message.timestamp.type", "LogAppendTime");
    }

    @Override
    public boolean hadEffect(History history) {
        return history.settings().delayMillis() > 0 && !history.attempts().isEmpty();
    }
}
