package io.gokafka.broker.feature.links.control;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.CheckLink;
import io.gokafka.api.request.LinkScope;
import io.gokafka.api.source.Fetched;
import io.gokafka.api.source.Outcome;
import io.gokafka.api.source.Source;
import io.gokafka.api.source.SourceException;
import io.gokafka.api.source.SourceGroups;
import io.gokafka.api.source.SourceLogs;
import io.gokafka.api.source.SourceReader;
import io.gokafka.api.source.SourceTopics;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.request.KernelServices;
import io.gokafka.broker.topic.SchemaSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds out what a link would copy, and what stands in its way. Only reads the source. For one thread and one use. */
final class LinkCheck {
    private static final int MOST_REASONS = 3;
    private static final int PROBES = 4;
    private static final int PROBE_BYTES = 1 << 20;
    private static final Duration PROBE_WAIT = Duration.ofMillis(250);

    private final KernelServices kernel;
    private final Source source;
    private final LinkScope scope;
    private final ClusterImage image;
    private final List<String> notes = new ArrayList<>();
    private final List<String> obstacles = new ArrayList<>();

    /** The topics by what the source has refused for them. */
    private final Map<String, Set<String>> refused = new TreeMap<>();

    LinkCheck(KernelServices kernel, Source source, LinkScope scope) {
        this.kernel = kernel;
        this.source = source;
        this.scope = scope;
        this.image = kernel.metadata().image();
    }

    /** Throws {@link SourceException} when the source does not answer, or refuses the login. */
    CheckLink.Result run() {
        String clusterId = source.topics().clusterId();
        if (clusterId.equals(kernel.directory().publicClusterId())) {
            throw Refusals.invalid(
                    "the source's address leads to this cluster itself: name a broker of the other cluster");
        }
        List<SourceTopics.Topic> topics = source.topics().list().stream()
                .filter(NamePatterns.topicsOf(scope))
                .sorted(Comparator.comparing(SourceTopics.Topic::name))
                .toList();
        List<String> names = topics.stream().map(SourceTopics.Topic::name).toList();
        checkRoom(names);
        checkSettings(names);
        List<CheckLink.Topic> sized = measure(topics, clusterId);
        refused.forEach(
                (why, which) -> obstacles.add("The source refuses to give " + Refusals.some(which) + ": " + why));
        int groups = countGroups(Set.copyOf(names));
        AccessPlan access = access();
        notes.addAll(access.notes());
        obstacles.addAll(access.obstacles());
        return new CheckLink.Result(
                clusterId,
                sized,
                groups,
                access.acls().size(),
                access.quotas().size(),
                missingUsers(),
                notes,
                obstacles);
    }

    private void checkRoom(List<String> names) {
        if (names.isEmpty()) {
            notes.add("No topic matches yet, among those that the link's user may describe at the source.");
        }
        List<String> present =
                names.stream().filter(image.topics()::containsKey).toList();
        if (!present.isEmpty()) {
            obstacles.add("These topics exist here already: " + Refusals.some(present)
                    + ". Delete them here, or leave them out by --exclude.");
        }
        if (scope.replicationFactor() > image.brokers().size()) {
            obstacles.add("Replication factor " + scope.replicationFactor() + " needs as many brokers, and there are "
                    + image.brokers().size() + ".");
        }
    }

    private void checkSettings(List<String> names) {
        Map<String, Set<String>> leftOut = new TreeMap<>();
        source.topics()
                .settings(names)
                .forEach((topic, outcome) -> valueOf(topic, outcome)
                        .ifPresent(settings -> CopiedSettings.of(settings)
                                .leftOut()
                                .forEach(setting -> leftOut.computeIfAbsent(setting, _ -> new TreeSet<>())
                                        .add(topic))));
        leftOut.forEach((setting, topics) -> notes.add("The setting " + setting
                + (SchemaSettings.contains(setting.substring(0, setting.indexOf('=')))
                        ? " is left out for " + Refusals.some(topics) + ". Set it after 'gokafka schemas import'."
                        : " is not supported, and is left out for " + Refusals.some(topics) + ".")));
    }

    private List<CheckLink.Topic> measure(List<SourceTopics.Topic> topics, String clusterId) {
        List<TopicPartition> all =
                topics.stream().flatMap(LinkCheck::partitions).toList();
        Map<TopicPartition, SourceLogs.Bounds> bounds = new HashMap<>();
        source.logs()
                .bounds(all)
                .forEach((partition, outcome) ->
                        valueOf(partition.topic(), outcome).ifPresent(found -> bounds.put(partition, found)));
        probe(bounds, clusterId);
        Map<TopicPartition, Long> sizes = unlessRefused(() -> source.topics().sizes(all), Map.of());
        return topics.stream()
                .map(topic -> new CheckLink.Topic(
                        topic.name(),
                        topic.partitions(),
                        partitions(topic)
                                .flatMap(partition -> Stream.ofNullable(bounds.get(partition)))
                                .mapToLong(found -> found.end() - found.start())
                                .sum(),
                        partitions(topic).allMatch(sizes::containsKey)
                                ? OptionalLong.of(partitions(topic)
                                        .mapToLong(partition -> sizes.getOrDefault(partition, 0L))
                                        .sum())
                                : OptionalLong.empty()))
                .toList();
    }

    /** Only a fetch shows whether the link's user may read a topic. A fetch at the end costs the source nothing. */
    private void probe(Map<TopicPartition, SourceLogs.Bounds> bounds, String clusterId) {
        Map<TopicPartition, SourceReader.Position> open = new HashMap<>();
        bounds.forEach((partition, found) -> {
            if (partition.partition() == 0) {
                open.put(partition, new SourceReader.Position(found.topicId(), found.end(), SourceLogs.NO_EPOCH));
            }
        });
        try (SourceReader reader = source.logs().openReader(clusterId)) {
            for (int i = 0; i < PROBES && !open.isEmpty(); i++) {
                reader.fetch(Map.copyOf(open), PROBE_BYTES, PROBE_WAIT).forEach((partition, fetched) -> {
                    open.remove(partition);
                    if (fetched instanceof Fetched.Failed(SourceException.Refused refusal)) {
                        noteRefusal(partition.topic(), refusal);
                    }
                });
            }
        }
    }

    private int countGroups(Set<String> topics) {
        if (scope.groups().isEmpty() || topics.isEmpty()) {
            return 0;
        }
        try {
            List<String> groups = source.groups().list().stream()
                    .map(SourceGroups.Group::id)
                    .filter(new NamePatterns(scope.groups()))
                    .toList();
            return (int) groups.stream()
                    .gather(Gatherers.windowFixed(OffsetCopier.GROUPS_AT_ONCE))
                    .flatMap(some -> source.groups().offsets(some).values().stream())
                    .filter(offsets ->
                            offsets.value().keySet().stream().anyMatch(each -> topics.contains(each.topic())))
                    .count();
        } catch (SourceException.Refused e) {
            obstacles.add("The source refuses to give the offsets of groups: " + Refusals.text(e));
        } catch (SourceException.NoAnswer e) {
            notes.add("The groups are not counted: " + Refusals.text(e));
        }
        return 0;
    }

    private AccessPlan access() {
        try {
            return AccessPlan.of(
                    source.access(),
                    scope,
                    image.security(),
                    kernel.security().authorizer().mode());
        } catch (SourceException.Refused e) {
            return new AccessPlan(
                    List.of(),
                    Map.of(),
                    List.of(),
                    List.of("The source refuses to give ACLs or quotas: " + Refusals.text(e)));
        }
    }

    private List<String> missingUsers() {
        Set<String> here = Set.copyOf(kernel.security().users().names());
        return unlessRefused(source.access()::users, List.<String>of()).stream()
                .filter(user -> !here.contains(user))
                .toList();
    }

    /** A partition without a leader is no reason against a link. */
    private <T> Optional<T> valueOf(String topic, Outcome<T> outcome) {
        try {
            return Optional.of(outcome.value());
        } catch (SourceException.Refused e) {
            noteRefusal(topic, e);
        } catch (SourceException.NoAnswer e) {
            String note = "The source has not answered for all topics, so this list may be incomplete.";
            if (!notes.contains(note)) {
                notes.add(note);
            }
        }
        return Optional.empty();
    }

    /** A refusal may name its topic, so only the first few reasons are kept. */
    private void noteRefusal(String topic, SourceException.Refused refusal) {
        String why = Refusals.text(refusal);
        if (refusal.reason() != SourceException.Reason.MISSING
                && (refused.size() < MOST_REASONS || refused.containsKey(why))
                && refused.values().stream().noneMatch(topics -> topics.contains(topic))) {
            refused.computeIfAbsent(why, _ -> new TreeSet<>()).add(topic);
        }
    }

    /** For what a link does not need, and what a source tells only its administrators. */
    private static <T> T unlessRefused(Supplier<T> question, T otherwise) {
        try {
            return question.get();
        } catch (SourceException e) {
            return otherwise;
        }
    }

    private static Stream<TopicPartition> partitions(SourceTopics.Topic topic) {
        return IntStream.range(0, topic.partitions()).mapToObj(p -> new TopicPartition(topic.name(), p));
    }
}
