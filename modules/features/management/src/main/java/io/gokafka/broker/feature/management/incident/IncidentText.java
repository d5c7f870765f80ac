package io.gokafka.broker.feature.management.incident;

import io.gokafka.api.BrokerId;
import java.time.Duration;
import java.util.Collection;
import java.util.stream.Collectors;

/** Formats numbers, durations and names for log lines. */
final class IncidentText {
    private static final int MAX_SECONDS = 120;
    private static final int MAX_MINUTES = 120;

    private IncidentText() {}

    /** {@code 1 partition}, or {@code 2 partitions}. */
    static String count(int count, String noun) {
        return count + " " + noun + (count == 1 ? "" : "s");
    }

    static String time(Duration time) {
        long seconds = time.plusMillis(500).toSeconds();
        if (seconds < MAX_SECONDS) {
            return seconds + " s";
        }
        return time.toMinutes() < MAX_MINUTES ? seconds / 60 + " min" : time.toHours() + " h";
    }

    static String names(Collection<BrokerId> brokers) {
        return brokers.stream().map(BrokerId::value).collect(Collectors.joining(", "));
    }

    /** The start of a log line: {@code Broker a is}, or {@code Brokers a, b are}. */
    static String brokersAre(Collection<BrokerId> brokers) {
        return brokers.size() == 1 ? "Broker " + names(brokers) + " is" : "Brokers " + names(brokers) + " are";
    }
}
