package io.gokafka.broker.feature.schedule;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.RequestException;
import io.gokafka.common.time.Deadline;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/** Remembers and logs why producers were rejected, because kcat and other clients only show the error code. Thread-safe. */
final class RecentRejections {
    private static final System.Logger LOG = System.getLogger(RecentRejections.class.getName());
    private static final Duration LOG_INTERVAL = Duration.ofSeconds(10);
    private static final Duration SHOWN_FOR = Duration.ofMinutes(10);
    private static final int MAX_PARTITIONS = 1000;

    private record Rejection(String message, Deadline shownUntil) {}

    private final SequencedMap<TopicPartition, Rejection> last = new LinkedHashMap<>();
    private Deadline nextLog = Deadline.in(Duration.ZERO);

    synchronized void note(TopicPartition partition, RequestException rejection) {
        last.putLast(partition, new Rejection(rejection.failure().message(), Deadline.in(SHOWN_FOR)));
        if (last.size() > MAX_PARTITIONS) {
            last.pollFirstEntry();
        }
        if (nextLog.passed()) {
            nextLog = Deadline.in(LOG_INTERVAL);
            LOG.log(System.Logger.Level.WARNING, "{0}", rejection.getMessage());
        }
    }

    /** The message of a partition's last rejection; empty if there was none recently. */
    synchronized String of(TopicPartition partition) {
        Rejection rejection = last.get(partition);
        return rejection == null || rejection.shownUntil().passed() ? "" : rejection.message();
    }
}
