package io.gokafka.cli.command.apply;

import io.gokafka.api.record.ScheduledRecords;
import io.gokafka.api.request.Metadata;
import io.gokafka.cli.command.shared.JobTopics;
import io.gokafka.cli.error.CliException;
import io.gokafka.cli.manifest.Manifest;
import io.gokafka.cli.manifest.QueueKeys;
import io.gokafka.common.text.TerminalText;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Checks the targets of a file's schedule topics, and that no queue starts reading a schedule topic. The brokers validate each topic
 * separately, so they do not know about the file's other new topics.
 */
record ScheduleTargets(Manifest manifest, LiveState live, Consumer<String> warnings) {
    void check() {
        for (Manifest.Topic topic : manifest.topics()) {
            ScheduledRecords.targetOf(topic.settings()).ifPresent(target -> check(topic, target));
        }
        manifest.queues().forEach(this::checkJobs);
    }

    private void checkJobs(Manifest.Queue queue) {
        for (String topic : queue.topics().isEmpty() ? List.of(queue.name()) : queue.topics()) {
            Map<String, String> settings = Optional.ofNullable(live.topics().get(topic))
                    .map(Metadata.Topic::configs)
                    .or(() -> declared(topic).map(Manifest.Topic::settings))
                    .orElse(Map.of());
            JobTopics.problem(topic, settings)
                    .filter(_ -> isAdded(queue, topic))
                    .ifPresent(problem -> {
                        throw CliException.failed(queue.place() + ": " + problem + "; nothing was changed");
                    });
        }
    }

    /** A queue's name implies its topic only while the queue has none. */
    private boolean isAdded(Manifest.Queue queue, String topic) {
        List<String> present = QueueKeys.topicsIn(live.settingsOfGroup(queue.name()));
        return queue.topics().isEmpty() ? present.isEmpty() : !present.contains(topic);
    }

    private Optional<Manifest.Topic> declared(String name) {
        return manifest.topics().stream()
                .filter(topic -> topic.name().equals(name))
                .findFirst();
    }

    private void check(Manifest.Topic topic, String target) {
        Optional<Manifest.Topic> declared = declared(target);
        if (declared.flatMap(other -> ScheduledRecords.targetOf(other.settings()))
                .isPresent()) {
            throw CliException.failed(topic.place() + ": schedule.target points to the schedule topic " + target
                    + "; specify the topic that consumers read from; nothing was changed");
        }
        if (declared.isEmpty()
                && !live.topics().containsKey(target)
                && manifest.queues().stream()
                        .noneMatch(queue -> queue.topics().isEmpty()
                                ? queue.name().equals(target)
                                : queue.topics().contains(target))) {
            warnings.accept("the target " + TerminalText.printable(target) + " of topic " + topic.name()
                    + " does not exist, so due records cannot be delivered yet; add it to the file");
        }
    }
}
