package io.gokafka.distribution.queues;

import io.gokafka.kit.queue.QueueSettings;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** The settings of a queue. Features change them, and the checker reads from them what the queue promises. */
final class Settings {
    static final String DELAY = "delivery.delay.ms";
    static final String LETTER_TOPIC = "errors.deadletterqueue.topic.name";
    static final String COPIES = "errors.deadletterqueue.copy.record.enable";

    final String name;
    final Map<String, String> topic = new HashMap<>();
    final Map<String, String> letterTopic = new HashMap<>(Map.of("errors.deadletterqueue.group.enable", "true"));
    final Map<String, String> group = new HashMap<>(Map.of(
            "share.auto.offset.reset", "earliest",
            "share.retry.backoff.ms", "50",
            "share.delivery.count.limit", "4"));

    /** Two on each of three brokers, so that partitions compete within a share session. */
    int partitions = 6;

    /** The ids of the jobs that came from the schedule topic. */
    final Set<Integer> scheduledJobs = new HashSet<>();

    int schemaId;
    boolean transactional;

    /** Whether the topic may remove jobs. In other topics a removed job counts as lost. */
    boolean removesJobs;

    /** The topic and the group have the same name. */
    Settings(String name) {
        this.name = name;
    }

    String letterTopicName() {
        return "dlq." + name;
    }

    String scheduleTopicName() {
        return name + ".later";
    }

    QueueSettings promised() {
        return new QueueSettings(group, topic);
    }

    long delayMillis() {
        return promised().delay().toMillis();
    }

    boolean hasLetters() {
        return promised().hasLetters();
    }
}
