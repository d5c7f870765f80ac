package io.gokafka.cli.command.apply;

import io.gokafka.api.record.DeadLetter;
import io.gokafka.api.request.AlterTopicConfig;
import io.gokafka.api.request.AlterTopicConfig.Change;
import io.gokafka.cli.command.queues.QueueSetup;
import io.gokafka.cli.manifest.Manifest;
import io.gokafka.cli.manifest.QueueKeys;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What {@code --prune-all} removes from a queue.
 *
 * @param topics the topics that leave the queue; their records and offsets are kept
 * @param changes reset the group to the settings that a new queue would get from the same file
 */
record QueuePruning(List<String> topics, List<Change> changes) {
    /** Resetting these would split the dead letters across two topics, or deliver records that the queue was meant to skip. */
    private static final Set<String> NEVER_PRUNED = Set.of(DeadLetter.TOPIC_SETTING, "share.auto.offset.reset");

    /** {@code own} holds the group's own settings after the setup. */
    static QueuePruning of(PlanContext context, Manifest.Queue queue, Map<String, String> own) {
        if (!context.options().prunes()) {
            return new QueuePruning(List.of(), List.of());
        }
        List<String> topics = QueueKeys.topicsIn(own).stream()
                .filter(topic -> !queue.topics().isEmpty() && !queue.topics().contains(topic))
                .filter(topic -> context.removes(queue.place(), "topic " + topic + " in queue " + queue.name()))
                .toList();
        List<Change> changes = resets(context, queue, own);
        if (!topics.isEmpty()) {
            changes.add(change(QueueKeys.TOPICS, Optional.of(String.join(",", queue.topics()))));
        }
        return new QueuePruning(topics, changes);
    }

    private static List<Change> resets(PlanContext context, Manifest.Queue queue, Map<String, String> own) {
        Map<String, String> ifNew = new QueueSetup(context.client(), queue.name()).settingsIfNew(queue.settings());
        List<Change> changes = new ArrayList<>();
        own.forEach((name, value) -> {
            if (name.equals(QueueKeys.TOPICS) || value.equals(ifNew.get(name))) {
                return;
            }
            String what = name + "=" + value + " of queue " + queue.name();
            if (NEVER_PRUNED.contains(name)) {
                context.keeps(queue.place(), what, "groups alter");
            } else if (context.removes(queue.place(), what)) {
                changes.add(change(name, Optional.ofNullable(ifNew.get(name))));
            }
        });
        return changes;
    }

    private static Change change(String name, Optional<String> value) {
        return new Change(
                name, value.isPresent() ? AlterTopicConfig.Operation.SET : AlterTopicConfig.Operation.DELETE, value);
    }
}
