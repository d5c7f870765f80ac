package io.gokafka.cli.command.topics;

import io.gokafka.api.record.ScheduledRecords;
import io.gokafka.api.request.Metadata;
import io.gokafka.api.request.RequestException;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.text.Amounts;
import io.gokafka.client.GokafkaClient;
import io.gokafka.client.OperationTimeoutException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The notes that topic commands print about schedule topics and their targets. */
final class ScheduleNotes {
    private ScheduleNotes() {}

    /** Warns if the settings name a target that does not exist. */
    static void warnOfMissingTarget(Invocation invocation, GokafkaClient client, Map<String, String> settings) {
        ScheduledRecords.targetOf(settings)
                .filter(target -> client.ask(new Metadata(List.of(target), false, false))
                        .topics()
                        .isEmpty())
                .ifPresent(target -> invocation
                        .err()
                        .println("warning: target topic " + target
                                + " does not exist, so due records will not be delivered until you run: gokafka topics create "
                                + target));
    }

    /** A parenthesized note on how deleting a topic affects scheduled records; empty for most topics. */
    static String ofDeletion(GokafkaClient client, Metadata.Topic topic, List<Metadata.Topic> all) {
        if (ScheduledRecords.targetOf(topic.configs()).isPresent()) {
            return " (" + waiting(client, topic.name()) + " will never be delivered)";
        }
        List<String> sources = all.stream()
                .filter(other -> ScheduledRecords.targetOf(other.configs()).equals(Optional.of(topic.name())))
                .map(Metadata.Topic::name)
                .toList();
        return sources.isEmpty()
                ? ""
                : " (the delivery target for scheduled records in " + String.join(", ", sources) + ")";
    }

    /** A topic that cannot be read can still be deleted. */
    private static String waiting(GokafkaClient client, String topic) {
        try {
            return Amounts.plural(client.schedules().list(topic, 0).waiting(), "scheduled record");
        } catch (RequestException | OperationTimeoutException _) {
            return "its scheduled records";
        }
    }
}
