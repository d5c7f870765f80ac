package io.gokafka.cli.command.apply;

import io.gokafka.api.record.ScheduledRecords;
import io.gokafka.cli.error.CliException;
import io.gokafka.cli.manifest.Manifest;
import io.gokafka.cli.text.Texts;
import java.util.Optional;
import java.util.function.Consumer;

/** Checks the targets of a file's schedule topics. The brokers check each topic alone, and do not know the file's other new topics. */
record ScheduleTargets(Manifest manifest, LiveState live, Consumer<String> warnings) {
    void check() {
        for (Manifest.Topic topic : manifest.topics()) {
            ScheduledRecords.targetOf(topic.settings()).ifPresent(target -> check(topic, target));
        }
    }

    private void check(Manifest.Topic topic, String target) {
        Optional<Manifest.Topic> declared = manifest.topics().stream()
                .filter(other -> other.name().equals(target))
                .findFirst();
        if (declared.flatMap(other -> ScheduledRecords.targetOf(other.settings()))
                .isPresent()) {
            throw CliException.failed(topic.place() + ": schedule.target names the schedule topic " + target
                    + "; name the topic that the consumers read; nothing was changed");
        }
        if (declared.isEmpty()
                && !live.topics().containsKey(target)
                && manifest.queues().stream()
                        .noneMatch(queue -> queue.topics().isEmpty()
                                ? queue.name().equals(target)
                                : queue.topics().contains(target))) {
            warnings.accept("the target " + Texts.printable(target) + " of topic " + topic.name()
                    + " does not exist, so due records wait; add the target to the file");
        }
    }
}
