package io.gokafka.cli.command.apply;

import io.gokafka.api.request.AlterPrefixLimits;
import io.gokafka.api.request.CheckPrefixLimits;
import io.gokafka.api.request.DescribePrefixLimits;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.PrefixLimit;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.admin.ClusterAccess;
import io.gokafka.cli.command.queues.QueueSetup;
import io.gokafka.cli.command.shared.ClientAccess;
import io.gokafka.cli.error.CliException;
import io.gokafka.cli.manifest.LimitText;
import io.gokafka.cli.manifest.Manifest;
import io.gokafka.cli.manifest.Place;
import io.gokafka.cli.text.Amounts;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Plans a file's limits, and checks that all of its topics together fit them. These steps run before the topics' steps. */
record LimitPlanner(PlanContext context) {
    /** The steps that run before the topics' steps, and those that run after. */
    record Steps(List<Step> first, List<Step> last) {}

    Steps plan(Manifest manifest) {
        Map<String, DescribePrefixLimits.Prefix> others = new HashMap<>(
                manifest.limits().isEmpty()
                        ? context.unlisted("limits", this::present)
                        : Step.checked(manifest.limits().getFirst().place(), this::present));
        List<AlterPrefixLimits> changes = new ArrayList<>();
        List<Step> steps = new ArrayList<>();
        for (Manifest.Limits wanted : manifest.limits()) {
            Optional<DescribePrefixLimits.Prefix> now = Optional.ofNullable(others.remove(wanted.prefix()));
            change(wanted, limitsOf(now)).ifPresent(change -> {
                changes.add(change);
                steps.addAll(context.validated(
                        new AlterPrefixLimits(change.prefix(), change.set(), change.remove(), true),
                        List.of(step(wanted.place(), change, now))));
            });
        }
        context.keepsOthers(
                "limits", others.keySet().stream().map(LimitPlanner::name).toList());
        return checkTopics(manifest, changes)
                .map(forceReason -> new Steps(List.of(), withForceReason(steps, forceReason)))
                .orElseGet(() -> new Steps(steps, List.of()));
    }

    private static List<Step> withForceReason(List<Step> steps, String forceReason) {
        List<Step> all = new ArrayList<>(steps);
        Step first = all.getFirst();
        List<String> forceReasons = Stream.concat(first.forceReasons().stream(), Stream.of(forceReason))
                .toList();
        all.set(0, new Step(first.place(), first.lines(), forceReasons, first.risks(), first.action()));
        return all;
    }

    private Map<String, DescribePrefixLimits.Prefix> present() {
        return context.client().access().prefixLimits().stream()
                .collect(Collectors.toMap(DescribePrefixLimits.Prefix::prefix, each -> each));
    }

    private Optional<AlterPrefixLimits> change(Manifest.Limits wanted, Map<PrefixLimit, Long> now) {
        Map<PrefixLimit, Long> set = new TreeMap<>(wanted.values());
        now.forEach(set::remove);
        List<PrefixLimit> removed = now.keySet().stream()
                .sorted()
                .filter(kind -> !wanted.values().containsKey(kind)
                        && context.removes(wanted.place(), kind.key() + " of " + name(wanted.prefix())))
                .toList();
        return set.isEmpty() && removed.isEmpty()
                ? Optional.empty()
                : Optional.of(new AlterPrefixLimits(wanted.prefix(), set, removed, false));
    }

    private Step step(Place place, AlterPrefixLimits change, Optional<DescribePrefixLimits.Prefix> now) {
        String name = name(change.prefix());
        List<String> lines = new ArrayList<>(List.of((now.isEmpty() ? "+" : "~") + " limits of " + name));
        List<String> forceReasons = new ArrayList<>();
        new TreeMap<>(change.set()).forEach((kind, value) -> lines.add(line(kind, limitsOf(now), kind.text(value))));
        for (PrefixLimit kind : change.remove()) {
            lines.add(line(kind, limitsOf(now), "not set"));
            forceReasons.add(name + " would lose the limit " + kind.key());
        }
        LimitText.warnings(change.set()).forEach(hint -> context.notes().warn(place + ": " + hint));
        // An operator may have raised the limit in an emergency.
        now.filter(use -> !use.isFull()
                        && use.bytes() >= change.set().getOrDefault(PrefixLimit.MAX_BYTES, Long.MAX_VALUE))
                .ifPresent(use -> forceReasons.add(
                        name + " stores " + Amounts.bytes(use.bytes()) + ", so it would reject new records"));
        return new Step(
                place,
                lines,
                forceReasons,
                List.of(),
                () -> context.client().access().alterPrefixLimits(change));
    }

    /**
     * Throws if a topic exceeds the limits. If it exceeds only limits that the file adds, returns a reason to require {@code --force}
     * instead: an export can have topics that predate their limits, and setting the limits last restores them.
     */
    private Optional<String> checkTopics(Manifest manifest, List<AlterPrefixLimits> changes) {
        Map<String, Planned> planned = plannedTopics(manifest);
        List<CheckPrefixLimits.Topic> topics =
                planned.values().stream().map(Planned::topic).toList();
        try {
            return new ClientAccess(context.client())
                    .limitViolation(changes, topics)
                    .map(found -> {
                        String problem = Objects.requireNonNull(planned.get(found.topic()))
                                        .place() + ": " + found.message();
                        if (changes.isEmpty()
                                || new ClientAccess(context.client())
                                        .limitViolation(List.of(), topics)
                                        .isPresent()) {
                            throw CliException.failed(problem + "; nothing was changed");
                        }
                        return found.message()
                                + ". With --force, the topics are created first and remain over the limit";
                    });
        } catch (RequestException e) {
            if (e.code() != ErrorCode.CLUSTER_DENIED) {
                throw e;
            }
            context.notes()
                    .cannotCheck(
                            "you do not have permission to describe the cluster, so the topics were not checked against the file's limits");
            return Optional.empty();
        }
    }

    private record Planned(Place place, CheckPrefixLimits.Topic topic) {}

    /** The file's topics, and the topics that its queues create. */
    private Map<String, Planned> plannedTopics(Manifest manifest) {
        Map<String, Planned> topics = new LinkedHashMap<>();
        for (Manifest.Topic each : manifest.topics()) {
            Map<String, String> retention = new HashMap<>(each.settings());
            // Keeps the request of a large file small.
            retention
                    .keySet()
                    .removeIf(name -> !name.endsWith(".ms") && !name.endsWith(".policy") && !name.endsWith(".type"));
            topics.put(
                    each.name(),
                    new Planned(
                            each.place(),
                            new CheckPrefixLimits.Topic(
                                    each.name(),
                                    each.partitions().orElse(0),
                                    each.replicationFactor().orElse(0),
                                    retention,
                                    context.options().prunes())));
        }
        ClusterAccess.each(manifest.queues(), queue -> Step.checked(queue.place(), () -> missingTopics(queue))).stream()
                .flatMap(List::stream)
                .forEach(each -> topics.putIfAbsent(each.topic().name(), each));
        return topics;
    }

    private List<Planned> missingTopics(Manifest.Queue queue) {
        QueueSetup.Checked setup = new QueueSetup(context.client(), queue.name())
                .check(queue.topics().stream().findFirst(), queue.settings());
        return Stream.concat(Stream.of(setup.topic()), queue.topics().stream())
                .flatMap(jobs -> setup.newTopics(jobs, 0).stream())
                .filter(topic -> !context.live().topics().containsKey(topic.name()))
                .map(topic -> new Planned(queue.place(), topic))
                .toList();
    }

    private static Map<PrefixLimit, Long> limitsOf(Optional<DescribePrefixLimits.Prefix> prefix) {
        return prefix.map(DescribePrefixLimits.Prefix::limits).orElse(Map.of());
    }

    private static String line(PrefixLimit kind, Map<PrefixLimit, Long> now, String after) {
        Long before = now.get(kind);
        return "    " + kind.key() + ": " + (before == null ? "" : kind.text(before) + " -> ") + after;
    }

    private static String name(String prefix) {
        return "prefix '" + prefix + "*'";
    }
}
