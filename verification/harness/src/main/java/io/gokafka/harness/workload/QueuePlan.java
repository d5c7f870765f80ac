package io.gokafka.harness.workload;

import io.gokafka.kit.queue.JobKeys;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The kind of queue that {@link Queues} runs.
 *
 * @param isOrdered whether the jobs have keys, and the rules of keys are checked
 * @param isControl whether the brokers are not told of the order, so that the rules of keys must break
 * @param isCompacted whether compaction removes jobs
 * @param minJobs the producers go on until so many jobs are committed
 */
public record QueuePlan(boolean isOrdered, boolean isControl, boolean isCompacted, int minJobs) {
    /** The hot key has six times the jobs of another key. A hotter key would take minutes to finish after the faults. */
    Optional<JobKeys> keys() {
        return isOrdered ? Optional.of(new JobKeys(300, 50, isCompacted)) : Optional.empty();
    }

    Map<String, String> topicConfig() {
        Map<String, String> config = new HashMap<>(WorkloadSettings.TOPIC_CONFIG);
        if (isCompacted) {
            config.putAll(Changelog.CONFIG);
            config.put("max.compaction.lag.ms", "2000");
        }
        return config;
    }

    /** The flags of {@code attack} that repeat the plan, each after a space. */
    public String flags() {
        return (isOrdered ? " --ordered" : "")
                + (isControl ? " --control" : "")
                + (isCompacted ? " --compacted" : "")
                + (minJobs > 0 ? " --jobs " + minJobs : "");
    }
}
