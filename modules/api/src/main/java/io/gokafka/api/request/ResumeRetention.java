package io.gokafka.api.request;

import java.util.List;

/**
 * Lets retention delete the old records of restored topics.
 *
 * @param topics empty for all restored topics
 */
public record ResumeRetention(List<String> topics) implements Request<ResumeRetention.Result> {
    public ResumeRetention {
        topics = List.copyOf(topics);
    }

    @Override
    public Destination.AnyBroker destination() {
        return new Destination.AnyBroker();
    }

    /**
     * Retention has resumed.
     *
     * @param topics the topics whose retention had been paused
     */
    public record Result(List<String> topics) implements Response {
        public Result {
            topics = List.copyOf(topics);
        }
    }
}
