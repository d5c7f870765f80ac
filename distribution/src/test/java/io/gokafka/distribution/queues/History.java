package io.gokafka.distribution.queues;

import io.gokafka.kit.queue.Delivery;
import io.gokafka.kit.queue.QueueChecker;
import io.gokafka.kit.queue.QueueHistory;
import io.gokafka.kit.queue.QueueHistory.Counters;
import io.gokafka.kit.queue.QueueHistory.Share;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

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
        List<Delivery> attempts,
        List<Letter> letters,
        Set<Integer> removed,
        Set<Integer> tiered,
        List<Counters> counts,
        List<Share> shares) {

    boolean isOfDeletedTopic(Job job) {
        return !job.position().topicId().equals(topicId);
    }

    long total(ToLongFunction<Counters> figure) {
        return counts.stream().mapToLong(figure).sum();
    }

    QueueChecker check() {
        Map<Job.Position, String> ids =
                jobs.stream().collect(Collectors.toMap(Job::position, job -> Integer.toString(job.id())));
        List<QueueHistory.Letter> ofJobs = letters.stream()
                .map(each -> new QueueHistory.Letter(
                        ids.getOrDefault(each.origin(), each.origin().toString()),
                        each.copyOf().map(Object::toString)))
                .toList();
        return new QueueChecker(new QueueHistory(
                settings.promised(),
                Set.of(),
                jobs.stream().map(this::withFate).toList(),
                attempts,
                ofJobs,
                counts,
                shares));
    }

    private QueueHistory.Job withFate(Job job) {
        return new QueueHistory.Job(
                Integer.toString(job.id()),
                job.position().partition(),
                job.position().offset(),
                TimeUnit.MILLISECONDS.toNanos(job.sentMillis()),
                job.aborted(),
                removed.contains(job.id()),
                isOfDeletedTopic(job));
    }
}
