package io.gokafka.cli.command.apply;

import io.gokafka.api.record.DeadLetter;
import io.gokafka.api.record.ScheduledRecords;
import io.gokafka.api.request.AlterTopicConfig;
import io.gokafka.api.request.AlterTopicConfig.Change;
import io.gokafka.api.request.CreatePartitions;
import io.gokafka.api.request.CreateTopic;
import io.gokafka.api.request.Metadata;
import io.gokafka.broker.admin.ClusterAccess;
import io.gokafka.broker.admin.SettingValues;
import io.gokafka.broker.admin.SettingsPreview;
import io.gokafka.broker.topic.TopicSetting;
import io.gokafka.cli.command.shared.OrderWarnings;
import io.gokafka.cli.command.topics.TopicViews;
import io.gokafka.cli.manifest.Manifest;
import io.gokafka.cli.manifest.Place;
import io.gokafka.cli.text.Amounts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Plans a file's topics. No step deletes a topic. */
record TopicPlanner(PlanContext context) {
    private static final String FIRST_USE =
            "If a producer auto-created the topic, set auto-create-topics=false on the brokers";

    /** Without these settings, a topic could be deleted, a queue could not write its dead letters, or held records would be delivered. */
    private static final Set<String> NEVER_PRUNED =
            Set.of(TopicSetting.DELETION_PROTECTION, DeadLetter.TOPIC_SWITCH, ScheduledRecords.PAUSED);

    /** The brokers maintain these settings themselves. */
    private static final Set<String> SET_BY_BROKERS = Set.of(ScheduledRecords.OWNER, ScheduledRecords.STANDBYS);

    List<Step> plan(List<Manifest.Topic> topics) {
        return ClusterAccess.each(
                        topics, wanted -> new UnknownSettings(context.live(), wanted).check(() -> plan(wanted)))
                .stream()
                .flatMap(Optional::stream)
                .toList();
    }

    private Optional<Step> plan(Manifest.Topic wanted) {
        Metadata.Topic now = context.live().topics().get(wanted.name());
        return Step.checked(
                wanted.place(),
                () -> now == null
                        ? Optional.of(context.validated(cluster -> create(cluster, wanted)))
                        : alter(wanted, now));
    }

    private Step create(ClusterAccess cluster, Manifest.Topic wanted) {
        int partitions = wanted.partitions().orElse(0);
        int factor = wanted.replicationFactor().orElse(0);
        Optional<Metadata.Topic> trial = context.live()
                .validate(cluster, new CreateTopic(wanted.name(), partitions, factor, wanted.settings(), true));
        List<String> lines = new ArrayList<>();
        lines.add("+ topic " + wanted.name() + ": "
                + trial.map(topic -> topic.partitions().size())
                        .or(wanted::partitions)
                        .map(count -> Amounts.plural(count, "partition"))
                        .orElse("default partitions")
                + ", replication factor "
                + trial.map(TopicViews::factor)
                        .or(() -> wanted.replicationFactor().map(Object::toString))
                        .orElse("(default)"));
        wanted.settings()
                .forEach((name, value) -> lines.add(
                        "    " + name + ": " + SettingValues.words(name, SettingValues.ofTopic(name, value))));
        return new Step(
                wanted.place(),
                lines,
                () -> context.client().topics().create(wanted.name(), partitions, factor, wanted.settings()));
    }

    private Optional<Step> alter(Manifest.Topic wanted, Metadata.Topic now) {
        checkLayout(wanted, now);
        Map<String, String> own = new TreeMap<>(context.live().settingsOf(now, context.notes()::cannotCheck));
        // The brokers describe 1KiB as 1024, and this program cannot convert a plugin's value. The metadata has the
        // value as it was set.
        for (String name : wanted.unknown().keySet()) {
            String set = now.configs().get(name);
            if (set != null && set.equals(wanted.settings().get(name))) {
                own.put(name, set.strip());
            }
        }
        List<Change> changes = changes(wanted, own);
        Optional<Integer> more =
                wanted.partitions().filter(count -> count > now.partitions().size());
        if (changes.isEmpty() && more.isEmpty()) {
            return Optional.empty();
        }
        if (more.isPresent()) {
            new OrderWarnings(context.client()).ofAddedPartitions(now.name()).forEach(context.notes()::warn);
        }
        return Optional.of(context.validated(cluster -> alter(cluster, wanted.place(), now, changes, more)));
    }

    private Step alter(
            ClusterAccess cluster, Place place, Metadata.Topic now, List<Change> changes, Optional<Integer> more) {
        String name = now.name();
        SettingsPreview preview = SettingsPreview.ofTopic(cluster, name, changes);
        List<String> lines = new ArrayList<>(List.of("~ topic " + name));
        preview.differences().forEach(each -> lines.add("    " + each.text()));
        List<String> forceReasons = forceReasons(name, preview);
        more.ifPresent(total -> {
            var _ = cluster.validate(new CreatePartitions(name, total, List.of(), true));
            lines.add("    partitions: " + now.partitions().size() + " -> " + total);
            forceReasons.add(
                    "adding partitions changes the key-to-partition mapping of topic " + name + ". " + FIRST_USE);
        });
        return new Step(place, lines, forceReasons, preview.risks(), () -> {
            if (!changes.isEmpty()) {
                context.client().topics().alterSettings(name, changes);
            }
            more.ifPresent(total -> context.client().topics().addPartitions(name, total));
        });
    }

    private void checkLayout(Manifest.Topic wanted, Metadata.Topic now) {
        if (wanted.partitions().filter(count -> count < now.partitions().size()).isPresent()) {
            throw context.conflict("topic " + now.name() + " has "
                    + Amounts.plural(now.partitions().size(), "partition")
                    + ", and partitions cannot be removed; use that number in the file");
        }
        wanted.replicationFactor()
                .filter(factor -> factor != now.replicationFactor())
                .ifPresent(factor -> {
                    throw context.conflict("topic " + now.name() + " has replication factor "
                            + now.replicationFactor() + "; use that number in the file, or run 'gokafka topics alter "
                            + now.name() + " --replication-factor " + factor + " --wait'. " + FIRST_USE);
                });
        if (wanted.replicationFactor().isPresent()
                && now.partitions().stream().anyMatch(each -> each.replicas().size() < now.replicationFactor())) {
            context.notes()
                    .remains(wanted.place() + ": topic " + now.name() + " has partitions with fewer than "
                            + now.replicationFactor() + " replicas; see 'gokafka topics describe " + now.name() + "'");
        }
    }

    private List<Change> changes(Manifest.Topic topic, Map<String, String> own) {
        Map<String, String> wanted = topic.settings();
        // When the target changes, the broker drops the owner unless the same request sets it.
        boolean hasNewTarget = wanted.containsKey(ScheduledRecords.TARGET)
                && !ScheduledRecords.targetOf(wanted).equals(ScheduledRecords.targetOf(own));
        return Stream.concat(
                        wanted.entrySet().stream()
                                .filter(each -> !SettingValues.ofTopic(each.getKey(), each.getValue())
                                                .equals(own.get(each.getKey()))
                                        || (hasNewTarget && each.getKey().equals(ScheduledRecords.OWNER)))
                                .map(each -> new Change(
                                        each.getKey(), AlterTopicConfig.Operation.SET, Optional.of(each.getValue()))),
                        own.keySet().stream()
                                .filter(name -> context.options().prunes() && !wanted.containsKey(name))
                                .filter(name -> mayBePruned(topic, name))
                                .map(name -> new Change(name, AlterTopicConfig.Operation.DELETE, Optional.empty())))
                .toList();
    }

    private boolean mayBePruned(Manifest.Topic topic, String setting) {
        if (NEVER_PRUNED.contains(setting)) {
            context.keeps(topic.place(), setting + " of topic " + topic.name(), "topics alter");
        }
        return !NEVER_PRUNED.contains(setting) && !SET_BY_BROKERS.contains(setting);
    }

    private static boolean switchesOff(SettingsPreview preview, String setting) {
        return preview.differences().stream()
                .anyMatch(each -> each.name().equals(setting) && each.before().equals("true"));
    }

    private static List<String> forceReasons(String topic, SettingsPreview preview) {
        List<String> forceReasons = new ArrayList<>();
        if (!preview.risks().isEmpty()) {
            forceReasons.add("the new settings could delete records from topic " + topic);
        }
        if (switchesOff(preview, ScheduledRecords.PAUSED)) {
            forceReasons.add("topic " + topic + " would be unpaused and deliver its due records");
        }
        if (switchesOff(preview, TopicSetting.DELETION_PROTECTION)) {
            forceReasons.add("topic " + topic + " would lose its deletion protection");
        }
        if (preview.differences().stream()
                .anyMatch(each -> each.name().equals(TopicSetting.DELIVERY_DELAY)
                        && Long.parseLong(each.after()) < Long.parseLong(each.before()))) {
            forceReasons.add("a shorter delay would deliver the waiting records of topic " + topic
                    + " early and start their retention period");
        }
        return forceReasons;
    }
}
