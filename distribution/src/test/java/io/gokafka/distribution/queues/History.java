package io.gokafka.distribution.queues;

import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.ToLongFunction;

/**
 * What the clients of one queue saw, up to the moment at which the queue was empty.
 *
 * @param topicId the topic's id at the end
 * @param removed the ids of the jobs that retention or compaction has removed, finished or not
 * @param tiered the ids of the jobs that left the disks before their first delivery
 */
record History(
        Settings settings,
        UUID topicId,
        List<Job> jobs,
        List<Attempt> attempts,
        List<Letter> letters,
        Set<Integer> removed,
        Set<Integer> tiered,
        List<Counts> counts,
        List<Share> shares) {
    /** The brokers' figures of one partition. */
    record Counts(int partition, long endOffset, long dead, long dropped, long expired, long leaderChanges) {}

    /** How many deliveries a lone worker got from a partition, while all partitions had a backlog. */
    record Share(int partition, String leader, long deliveries) {}

    boolean isOfDeletedTopic(Job job) {
        return !job.position().topicId().equals(topicId);
    }

    long total(ToLongFunction<Counts> figure) {
        return counts.stream().mapToLong(figure).sum();
    }

    String summary() {
        return "%d jobs, %d aborted, %d deliveries, %d unconfirmed, %d accepted, %d letters, %d dropped, %d expired"
                .formatted(
                        jobs.size(),
                        jobs.stream().filter(Job::aborted).count(),
                        attempts.size(),
                        attempts.stream()
                                .filter(attempt -> !attempt.confirmed())
                                .count(),
                        attempts.stream().filter(Attempt::isConfirmedAccept).count(),
                        letters.size(),
                        total(Counts::dropped),
                        total(Counts::expired));
    }
}
