package io.gokafka.broker.feature.links.control;

import io.gokafka.api.source.Outcome;
import io.gokafka.api.source.Source;
import io.gokafka.api.source.SourceException;
import io.gokafka.broker.feature.contract.GroupConfigs;
import io.gokafka.broker.transfer.Finding;
import io.gokafka.broker.transfer.Marks;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Copies the settings of the groups that read a link's topics, and of those that read nothing yet. Used for one round. */
record GroupSettingsCopier(ImportRound round, Source source, Seen seen) {
    /**
     * What the round learned about the source's groups.
     *
     * @param queues the share groups
     * @param readers the groups with a position in one of the round's topics
     * @param others the groups that read other topics, or whose positions are unknown
     */
    record Seen(Set<String> queues, Set<String> readers, Set<String> others) {}

    /** Returns the findings about what the source rejected, and also adds them to the round. */
    List<Finding> copy() throws InterruptedException {
        List<Finding> refused = new ArrayList<>();
        List<SourceException> silence = new ArrayList<>();
        Set<String> groups = new TreeSet<>(seen.readers());
        groups.addAll(seen.queues());
        try {
            groups.addAll(source.groups().configured());
        } catch (SourceException.Refused e) {
            refused.add(Finding.of(
                    Finding.Kind.NOTE,
                    "Settings are not copied for groups that have not consumed anything yet",
                    LinkErrors.text(e)));
        }
        Marks copied = round.copiedParts(GroupConfigs.class);
        for (List<String> some : GroupCopier.chunks(round, groups.stream(), copied)) {
            List<String> own = some.stream()
                    .filter(group ->
                            seen.readers().contains(group) || !seen.others().contains(group))
                    .toList();
            var settings = source.groups().settings(own);
            for (String group : own) {
                if (settings.get(group) instanceof Outcome.Failed<Map<String, String>>(SourceException.Refused _)) {
                    // A queue without its settings may skip or drop jobs, whereas a consumer group's settings are only
                    // timeouts.
                    refused.add(Finding.of(
                            seen.queues().contains(group) && seen.readers().contains(group)
                                    ? Finding.Kind.MISSING
                                    : Finding.Kind.NOTE,
                            "The link's user needs DescribeConfigs permission at the source to copy the settings of these groups",
                            group));
                } else {
                    var _ = round.attempt(
                            GroupCopier.what("settings", group),
                            () -> copy(group, GroupCopier.valueOf(settings, group), copied, silence));
                    if (!silence.isEmpty()) {
                        throw silence.getFirst(); // every further group would time out too
                    }
                }
            }
        }
        refused.forEach(round::add);
        return refused;
    }

    private void copy(String group, Map<String, String> settings, Marks copied, List<SourceException> silence)
            throws InterruptedException {
        // A group that has migrated here may be cleaned up at the source.
        boolean mayHaveMoved = round.hasPromotedTopics() && !seen.readers().contains(group);
        boolean mayHaveAny = copied.all().contains(group) || round.scope().overwrites();
        if (settings.isEmpty() && (mayHaveMoved || !mayHaveAny)) {
            return;
        }
        boolean writes = round.mode() != ImportRound.Mode.COMPARE;
        GroupConfigs configs;
        try {
            configs = round.exported(source, GroupConfigs.class, group).orElse(new GroupConfigs(settings));
        } catch (SourceException.NoAnswer e) {
            silence.add(e);
            return;
        }
        copied.change(writes ? List.of(group) : List.of(), List.of());
        round.importPart(GroupConfigs.class, group, configs);
        copied.change(List.of(), writes && configs.settings().isEmpty() ? List.of(group) : List.of());
    }
}
