package io.gokafka.kit.queue;

import io.gokafka.kit.queue.QueueHistory.Job;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;

/**
 * The keys of an ordered workload. The id of a job decides its key. A tenth of the jobs have no order.
 *
 * @param count how many keys share the ordinary jobs
 * @param hotOneIn one job in so many has the hot key
 * @param isCompacted a compacted topic needs keys, so each job without an order has a key of its own there
 */
public record JobKeys(int count, int hotOneIn, boolean isCompacted) {
    private static final int UNORDERED_ONE_IN = 10;

    /** The key of the job with this id. */
    public Optional<String> of(String id) {
        SplittableRandom random = new SplittableRandom(id.hashCode());
        if (random.nextInt(UNORDERED_ONE_IN) == 0) {
            return isCompacted ? Optional.of(id) : Optional.empty();
        }
        return Optional.of(random.nextInt(hotOneIn) == 0 ? "hot" : "key" + random.nextInt(count));
    }

    /**
     * Gives the jobs of the final log their keys, and adds the delivered jobs that compaction has removed. A job counts
     * as removed only when the log has a later job of its key.
     */
    public List<Job> jobs(List<Job> stored, List<Delivery> deliveries) {
        record Line(int partition, Optional<String> key) {}
        Map<String, Job> jobs = new LinkedHashMap<>();
        Map<Line, Long> lastOffsets = new HashMap<>();
        for (Job job : stored) {
            Optional<String> key = of(job.id());
            if (jobs.put(job.id(), job.withKey(key)) != null) {
                throw new IllegalStateException(job + " is stored twice");
            }
            lastOffsets.merge(new Line(job.partition(), key), job.offset(), Math::max);
        }
        for (Delivery each : deliveries) {
            Line line = new Line(each.partition().partition(), of(each.job()));
            if (isCompacted && each.offset() < lastOffsets.getOrDefault(line, 0L)) {
                jobs.putIfAbsent(
                        each.job(),
                        new Job(each.job(), line.partition(), each.offset(), 0, false, true, false, line.key()));
            }
        }
        return List.copyOf(jobs.values());
    }
}
