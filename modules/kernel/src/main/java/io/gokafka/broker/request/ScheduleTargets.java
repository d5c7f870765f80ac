package io.gokafka.broker.request;

import io.gokafka.api.record.ScheduledRecords;
import io.gokafka.api.request.Isolation;
import io.gokafka.broker.metadata.ClusterImage;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Knows the topics that schedule topics deliver to, whose consumers get only committed records whatever isolation they ask for. A delivery
 * is a transaction that the application never chose to use, and a crash aborts and repeats it, so other consumers would get it twice.
 *
 * <p>Threading: thread-safe; nothing blocks.
 */
public final class ScheduleTargets {
    private record Known(Map<String, ClusterImage.Topic> topics, Set<String> targets) {}

    private volatile Known known = new Known(Map.of(), Set.of());

    /** Creates an instance for one broker. */
    public ScheduleTargets() {}

    /** The isolation with which to read a topic for a consumer. {@code READ_DELAYED} is for exact copies, and stays as it is. */
    public Isolation isolation(ClusterImage image, String topic, Isolation requested) {
        return requested == Isolation.READ_UNCOMMITTED && targets(image).contains(topic)
                ? Isolation.READ_COMMITTED
                : requested;
    }

    // Images are immutable, and comparing all topics would cost more than the scan.
    @SuppressWarnings("ReferenceEquality")
    private Set<String> targets(ClusterImage image) {
        Known last = known;
        if (last.topics() != image.topics()) {
            last = new Known(
                    image.topics(),
                    image.topics().values().stream()
                            .flatMap(topic -> ScheduledRecords.targetOf(topic.configs()).stream())
                            .collect(Collectors.toSet()));
            known = last;
        }
        return last.targets();
    }
}
