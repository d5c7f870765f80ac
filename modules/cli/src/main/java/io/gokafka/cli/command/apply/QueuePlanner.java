package io.gokafka.cli.command.apply;

import io.gokafka.api.record.DeadLetter;
import io.gokafka.api.request.AlterGroupConfig;
import io.gokafka.api.request.AlterTopicConfig.Change;
import io.gokafka.api.request.CreateTopic;
import io.gokafka.broker.admin.ClusterAccess;
import io.gokafka.broker.admin.SettingValues;
import io.gokafka.cli.command.queues.QueueSetup;
import io.gokafka.cli.error.CliException;
import io.gokafka.cli.manifest.Manifest;
import io.gokafka.cli.manifest.QueueKeys;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Plans a file's queues. The steps are the same as in {@code queues create}, and run after the topics' steps. */
record QueuePlanner(PlanContext context, List<Manifest.Topic> declared) {
    /** A queue from the file, compared with the group's current settings. */
    private record Comparison(
            Manifest.Queue queue, Map<String, String> own, QueueSetup.Checked setup, QueuePruning pruning) {
        List<String> topics() {
            return queue.topics().isEmpty() ? List.of(setup.topic()) : queue.topics();
        }

        /** The topic list is written last, so an interrupted run shows up as a difference here. */
        List<String> added() {
            return topics().stream()
                    .filter(topic -> !QueueKeys.topicsIn(own).contains(topic))
                    .toList();
        }

        boolean differs() {
            return setup.isNew()
                    || !added().isEmpty()
                    || !pruning.changes().isEmpty()
                    || !own.entrySet().containsAll(queue.settings().entrySet());
        }

        /** The last change to each setting. */
        List<Change> changes() {
            Map<String, Change> byName = new TreeMap<>();
            Stream.concat(setup.allChanges().stream(), pruning.changes().stream())
                    .forEach(change -> byName.put(change.name(), change));
            return List.copyOf(byName.values());
        }
    }

    List<Step> plan(List<Manifest.Queue> queues) {
        return ClusterAccess.each(queues, queue -> Step.checked(queue.place(), () -> plan(queue))).stream()
                .flatMap(Optional::stream)
                .toList();
    }

    private Optional<Step> plan(Manifest.Queue queue) {
        Map<String, String> own = context.live().settingsOfGroup(queue.name());
        QueueSetup.Checked checked = new QueueSetup(context.client(), queue.name())
                .check(queue.topics().stream().findFirst(), queue.settings());
        Map<String, String> afterSetup = new TreeMap<>(own);
        checked.allChanges()
                .forEach(change -> afterSetup.put(change.name(), change.value().orElseThrow()));
        Comparison found = new Comparison(queue, own, checked, QueuePruning.of(context, queue, afterSetup));
        List<String> missing = Stream.concat(found.topics().stream(), Stream.of(checked.letters()))
                .filter(topic -> !context.live().topics().containsKey(topic))
                .toList();
        return found.differs() || !missing.isEmpty()
                ? Optional.of(context.validated(cluster -> step(cluster, found, missing)))
                : Optional.empty();
    }

    private Step step(ClusterAccess cluster, Comparison found, List<String> missing) {
        String name = found.queue().name();
        var _ = cluster.validate(new AlterGroupConfig(name, found.setup().allChanges(), false, true));
        if (!found.pruning().changes().isEmpty()) {
            var _ = cluster.validate(new AlterGroupConfig(name, found.changes(), false, true));
        }
        checkDeadLetters(found.setup().letters());
        List<String> lines = new ArrayList<>(List.of((found.setup().isNew() ? "+" : "~") + " queue " + name));
        found.added().forEach(topic -> lines.add("    jobs in topic " + topic));
        List<String> dropped = found.pruning().topics();
        dropped.forEach(topic -> lines.add("    stops consuming topic " + topic
                + "; its offsets remain until you run 'gokafka groups delete-offsets " + name + " --topic " + topic
                + "'"));
        missing.stream().filter(topic -> declared(topic).isEmpty()).forEach(topic -> {
            var _ = context.live().validate(cluster, new CreateTopic(topic, 0, 0, Map.of(), true));
            lines.add("    creates topic " + topic);
        });
        found.changes().forEach(change -> line(change, found.own()).ifPresent(lines::add));
        return new Step(found.queue().place(), lines, forceReasons(found), List.of(), () -> execute(found));
    }

    private static List<String> forceReasons(Comparison found) {
        String name = found.queue().name();
        List<String> forceReasons = new ArrayList<>();
        found.pruning()
                .topics()
                .forEach(topic -> forceReasons.add(
                        "the workers of queue " + name + " could lose access to the jobs waiting in topic " + topic));
        boolean prunesOrder = found.pruning().changes().stream()
                .anyMatch(change -> change.name().equals(QueueKeys.ORDERING));
        if (prunesOrder && QueueKeys.isOrdered(found.own())) {
            forceReasons.add("queue " + name + " would no longer be ordered by key");
        }
        return forceReasons;
    }

    private void execute(Comparison found) {
        Manifest.Queue queue = found.queue();
        found.topics()
                .forEach(topic -> new QueueSetup(context.client(), queue.name())
                        .run(Optional.of(topic), Optional.empty(), queue.settings())
                        .warnings()
                        .forEach(context.notes()::warn));
        if (!found.pruning().changes().isEmpty()) {
            context.client()
                    .groups()
                    .alterSettings(queue.name(), found.pruning().changes());
        }
    }

    private static Optional<String> line(Change change, Map<String, String> own) {
        String name = change.name();
        Optional<String> before = Optional.ofNullable(own.get(name));
        return name.equals(QueueKeys.TOPICS) || change.value().equals(before)
                ? Optional.empty()
                : Optional.of("    " + name + ": "
                        + before.map(value -> SettingValues.words(name, value) + " -> ")
                                .orElse("")
                        + change.value()
                                .map(value -> SettingValues.words(name, value))
                                .orElse("not set"));
    }

    private void checkDeadLetters(String letters) {
        declared(letters)
                .filter(topic -> !context.live().topics().containsKey(letters)
                        && !topic.settings().containsKey("retention.ms"))
                .ifPresent(topic -> context.notes()
                        .warn(topic.place() + ": the default retention will delete the dead letters in " + letters
                                + "; set 'retention.ms: -1' to keep them"));
        String unsaid = Boolean.toString(context.live().topics().containsKey(letters));
        declared(letters)
                .filter(topic -> !Boolean.parseBoolean(topic.settings().getOrDefault(DeadLetter.TOPIC_SWITCH, unsaid)))
                .ifPresent(topic -> {
                    throw CliException.usage("the dead-letter topic " + letters + " on line "
                            + topic.place().line() + " requires '" + DeadLetter.TOPIC_SWITCH + ": true' in its config");
                });
    }

    private Optional<Manifest.Topic> declared(String name) {
        return declared.stream().filter(topic -> topic.name().equals(name)).findFirst();
    }
}
