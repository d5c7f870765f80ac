package io.gokafka.benchmarks.ordered;

import java.util.Locale;
import java.util.Map;

/** The ways to share the jobs of one partition. */
enum Contender {
    ORDERED_QUEUE,
    UNORDERED_QUEUE,
    CONSUMER_GROUP;

    String title() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    boolean isQueue() {
        return this != CONSUMER_GROUP;
    }

    /** A consumer group gives the partition to one member, so further members would only idle. */
    int workers() {
        return isQueue() ? 50 : 1;
    }

    /** With the default of 500 jobs in a poll, four workers of an unordered queue would take all 2,000 locks. */
    Map<String, Object> consumerSettings() {
        return switch (this) {
            case ORDERED_QUEUE -> Map.of();
            case UNORDERED_QUEUE -> Map.of("max.poll.records", 20, "share.acquire.mode", "record_limit");
            case CONSUMER_GROUP ->
                Map.of("max.poll.records", 20, "auto.offset.reset", "earliest", "group.protocol", "consumer");
        };
    }
}
