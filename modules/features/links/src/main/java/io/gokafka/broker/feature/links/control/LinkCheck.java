package io.gokafka.broker.feature.links.control;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.CheckLink;
import io.gokafka.api.request.LinkScope;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.source.Fetched;
import io.gokafka.api.source.Outcome;
import io.gokafka.api.source.Source;
import io.gokafka.api.source.SourceAccess;
import io.gokafka.api.source.SourceException;
import io.gokafka.api.source.SourceLogs;
import io.gokafka.api.source.SourceReader;
import io.gokafka.api.source.SourceTopics;
import io.gokafka.broker.feature.contract.GroupOffsets;
import io.gokafka.broker.feature.contract.QueuePositions;
import io.gokafka.broker.feature.contract.RegistryContent;
import io.gokafka.broker.feature.links.metadata.LinkRecord.LinkSet;
import io.gokafka.broker.feature.links.metadata.LinkSource;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.TopicPlan;
import io.gokafka.broker.request.Kernel;
import io.gokafka.broker.text.TwoReplicas;
import io.gokafka.broker.topic.Tiering;
import io.gokafka.broker.transfer.AclRules;
import io.gokafka.broker.transfer.Finding;
import io.gokafka.broker.transfer.ImportTerms;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Works out what a link would copy and what would block it. Only reads from the source. Not thread-safe; single use. */
final class LinkCheck {
    private static final int MAX_REASONS = 3;
    private static final int PROBES_AT_ONCE = 16;
    private static final Duration PROBE_WAIT = Duration.ofMillis(50);
    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(20);

    private final LinkContext parts;
    private final Kernel kernel;
    private final Source source;
    private final LinkScope scope;
    private final ClusterImage image;
    private final List<String> notes = new ArrayList<>();
    private final List<String> obstacles = new ArrayList<>();
    private final List<Finding> findings = new ArrayList<>();
    private final Set<String> tiered = new TreeSet<>();
    private final Map<String, Map<String, String>> copiedSettings = new HashMap<>();

    /** The topics that the source rejected, by reason. */
    private final Map<String, Set<String>> refused = new TreeMap<>();

    LinkCheck(LinkContext parts, Source source, LinkScope scope) {
        this.parts = parts;
        this.kernel = parts.cluster().kernel();
        this.source = source;
        this.scope = scope;
        this.image = kernel.metadata().image();
    }

    /** Throws {@link SourceException} if the source does not respond or rejects the login. */
    CheckLink.Result run() throws InterruptedException {
        String clusterId = source.topics().clusterId();
        if (clusterId.equals(kernel.directory().publicClusterId())) {
            throw LinkErrors.invalid(
                    "the source address points to this cluster: specify a broker in the other cluster");
        }
        List<SourceTopics.Topic> topics = source.topics().list().stream()
                .filter(NamePatterns.topicsOf(scope))
                .sorted(Comparator.comparing(SourceTopics.Topic::name))
                .toList();
        List<String> names = topics.stream().map(SourceTopics.Topic::name).toList();
        checkRoom(names);
        checkReplicas(names);
        checkSettings(names);
        checkLimits(topics);
        List<CheckLink.Topic> sized = measure(topics, clusterId);
        refused.forEach((why, which) ->
                obstacles.add("The source rejected requests for " + LinkErrors.some(which) + ": " + why));
        ImportRound state = compareState(topics, clusterId);
        findings.addAll(state.findings());
        obstacles.addAll(Findings.sentences(findings, LinkCheck::isObstacle));
        notes.addAll(Findings.sentences(
                findings,
                finding -> !isObstacle(finding)
                        && (finding.kind() == Finding.Kind.MISSING || finding.kind() == Finding.Kind.FAILED)));
        notes.addAll(LeftOut.sentences(scope, findings, parts.states()));
        notes.removeIf(note -> note.startsWith(LeftOut.PASSWORDS));
        MigrationCheck.Report move = new MigrationCheck(parts.cluster(), source, scope).run(names);
        return new CheckLink.Result(
                clusterId,
                sized,
                state.tally(GroupOffsets.class).parts(),
                state.tally(AclRules.class).differences(),
                state.tally(SourceAccess.Quotas.class).entries(),
                findings.stream()
                        .filter(finding -> finding.text().equals(LeftOut.PASSWORDS))
                        .map(Finding::item)
                        .toList(),
                notes,
                obstacles,
                state.tally(QueuePositions.class).parts(),
                state.tally(RegistryContent.class).entries(),
                move.differences(),
                move.unchecked());
    }

    /** It is an obstacle if the source rejects something that the link's flags ask for. */
    private static boolean isObstacle(Finding finding) {
        return finding.kind() == Finding.Kind.OBSTACLE
                || (finding.kind() == Finding.Kind.MISSING && finding.text().startsWith(ImportRound.CANNOT_COPY));
    }

    /** A dry run, as if the link had copied all records. */
    private ImportRound compareState(List<SourceTopics.Topic> topics, String clusterId) throws InterruptedException {
        Map<String, ImportTerms.Mirror> mirrors = new TreeMap<>();
        topics.forEach(topic -> mirrors.put(
                topic.name(),
                new ImportTerms.Mirror(
                        SourceTopics.NO_ID,
                        partitions(topic).collect(Collectors.toMap(TopicPartition::partition, _ -> Long.MAX_VALUE)))));
        LinkSet link = new LinkSet(
                new UUID(0, 0), "check", new LinkSource("", List.of(), Map.of(), clusterId), scope, false, 0);
        ImportRound round = new ImportRound(parts, link, mirrors, ImportRound.Mode.COMPARE);
        var _ = new StateCopier(parts).copy(round, source);
        try {
            var _ = SchemaCopier.copy(round, source);
        } catch (SourceException | RequestException e) {
            // Without a response, there is no telling whether IDs conflict.
            obstacles.add("Cannot compare schemas: " + LinkErrors.text(e) + ". Try again, or add --no-schemas.");
        }
        return round;
    }

    private void checkRoom(List<String> names) {
        if (names.isEmpty()) {
            notes.add("No topics match yet among those that the link's user is authorized to describe at the source.");
        }
        List<String> present =
                names.stream().filter(image.topics()::containsKey).toList();
        if (!present.isEmpty()) {
            obstacles.add("These topics already exist in this cluster: " + LinkErrors.some(present)
                    + ". Delete them on this cluster, or skip them with --exclude.");
        }
        if (scope.replicationFactor() > image.brokers().size()) {
            obstacles.add("Replication factor " + scope.replicationFactor() + " is greater than the number of brokers ("
                    + image.brokers().size() + ").");
        }
    }

    private void checkReplicas(List<String> names) {
        long brokers =
                image.brokers().stream().filter(broker -> !broker.draining()).count();
        int asked = scope.replicationFactor();
        int factor = asked > 0 ? asked : kernel.metadata().defaultReplicationFactor();
        if (asked == 2 || (asked == 0 && Math.min(factor, brokers) == 2)) {
            notes.add("Each mirror topic will have two replicas. "
                    + TwoReplicas.advice(names.size() == 1 ? names.getFirst() : "NAME", factor, brokers)
                    + (factor == 2 ? " For new mirror topics, set --replication-factor 3 on the link." : ""));
        }
    }

    private void checkSettings(List<String> names) {
        boolean hasSchemas = unlessRefused(() -> TopicFollower.copiesSchemas(scope, source), false);
        source.topics()
                .settings(names)
                .forEach((topic, outcome) -> valueOf(topic, outcome).ifPresent(settings -> {
                    findings.addAll(CopiedSettings.of(
                                    settings, hasSchemas, kernel.metadata().allowsTiering())
                            .findings(topic));
                    copiedSettings.put(topic, CopiedSettings.ofNewMirror(settings, hasSchemas, false, 1));
                    if (Tiering.isOnIn(settings.effective())) {
                        tiered.add(topic);
                    }
                    String largest = settings.effective().getOrDefault("max.message.bytes", "");
                    if (largest.matches("\\d{1,18}") && Long.parseLong(largest) > SourceReader.MAX_BATCH_BYTES) {
                        findings.add(Finding.of(
                                Finding.Kind.NOTE,
                                "A batch larger than " + (SourceReader.MAX_BATCH_BYTES >> 20)
                                        + " MiB would stop copying for its partition, and the source allows such batches in",
                                topic));
                    }
                }));
    }

    private void checkLimits(List<SourceTopics.Topic> topics) {
        int factor = scope.replicationFactor() > 0
                ? scope.replicationFactor()
                : kernel.metadata().defaultReplicationFactor();
        List<TopicPlan.Topic> mirrors = topics.stream()
                .map(topic -> new TopicPlan.Topic(
                        topic.name(), topic.partitions(), factor, copiedSettings.getOrDefault(topic.name(), Map.of())))
                .toList();
        try {
            TopicPlan.check(image, mirrors, kernel.metadata().defaultRetention());
        } catch (RequestException e) {
            obstacles.add("The mirror topics do not fit in this cluster: " + LinkErrors.text(e));
        }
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
        Map<TopicPartition, Long> sizes = sizesOf(all);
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

    /** The size on the source's disk says nothing about a tiered partition. */
    private Map<TopicPartition, Long> sizesOf(List<TopicPartition> all) {
        Map<TopicPartition, Long> sizes =
                new HashMap<>(unlessRefused(() -> source.topics().sizes(all), Map.of()));
        List<TopicPartition> remote =
                all.stream().filter(each -> tiered.contains(each.topic())).toList();
        if (!remote.isEmpty()) {
            remote.forEach(sizes::remove);
            sizes.putAll(unlessRefused(() -> source.topics().tieredSizes(remote), Map.of()));
        }
        remote.stream()
                .filter(each -> !sizes.containsKey(each))
                .map(TopicPartition::topic)
                .distinct()
                .forEach(topic -> findings.add(Finding.of(
                        Finding.Kind.NOTE,
                        "The link copies the full history, but the source does not report the size of the tiered records in",
                        topic)));
        return sizes;
    }

    /**
     * Reads the first batch of each partition, which is the only way to learn whether the link's user may read the topic and whether its
     * format is too old.
     */
    private void probe(Map<TopicPartition, SourceLogs.Bounds> bounds, String clusterId) {
        Deque<TopicPartition> waiting = new ArrayDeque<>(bounds.keySet().stream()
                .sorted(Comparator.comparingInt(TopicPartition::partition).thenComparing(TopicPartition::topic))
                .filter(partition -> partition.partition() == 0 || hasRecords(bounds.get(partition)))
                .toList());
        Map<TopicPartition, SourceReader.Position> open = new HashMap<>();
        long deadline = parts.nanos().getAsLong() + PROBE_TIMEOUT.toNanos();
        try (SourceReader reader = source.logs().openReader(clusterId)) {
            while (!(waiting.isEmpty() && open.isEmpty()) && parts.nanos().getAsLong() - deadline < 0) {
                while (open.size() < PROBES_AT_ONCE && !waiting.isEmpty()) {
                    SourceLogs.Bounds log = Objects.requireNonNull(bounds.get(waiting.getFirst()));
                    open.put(
                            waiting.removeFirst(),
                            new SourceReader.Position(log.topicId(), log.start(), SourceLogs.NO_EPOCH));
                }
                Map<TopicPartition, Fetched> answers = reader.fetch(Map.copyOf(open), 1, PROBE_WAIT);
                // A response has room for one batch, so its other partitions are requested again.
                boolean wasFull = answers.values().stream().anyMatch(fetched -> !isEmpty(fetched));
                answers.forEach((partition, fetched) -> {
                    if (!(wasFull && isEmpty(fetched) && hasRecords(bounds.get(partition)))) {
                        open.remove(partition);
                        judge(partition, fetched);
                    }
                });
            }
        }
        if (!waiting.isEmpty() || !open.isEmpty()) {
            notes.add("The first batches of " + LinkErrors.plural(waiting.size() + open.size(), "partition")
                    + " could not be read within " + PROBE_TIMEOUT.toSeconds() + " s.");
        }
    }

    private static boolean hasRecords(SourceLogs.@Nullable Bounds log) {
        return log != null && log.start() < log.end();
    }

    private static boolean isEmpty(Fetched fetched) {
        return fetched instanceof Fetched.Batches read && read.batches().isEmpty();
    }

    private void judge(TopicPartition partition, Fetched first) {
        if (first instanceof Fetched.Failed(SourceException.Refused refusal)) {
            noteRefusal(partition.topic(), refusal);
        } else if (first instanceof Fetched.Unreadable(long _, String why)) {
            findings.add(Finding.of(
                    Finding.Kind.OBSTACLE,
                    "The first batch cannot be copied (" + why
                            + "). Delete those records at the source, or skip the topics with --exclude. Affected partitions",
                    partition.toString()));
        }
    }

    /** A leaderless partition is no reason to reject a link. */
    private <T> Optional<T> valueOf(String topic, Outcome<T> outcome) {
        try {
            return Optional.of(outcome.value());
        } catch (SourceException.Refused e) {
            noteRefusal(topic, e);
        } catch (SourceException.NoAnswer e) {
            String note = "The source did not respond for some topics, so this list may be incomplete.";
            if (!notes.contains(note)) {
                notes.add(note);
            }
        }
        return Optional.empty();
    }

    /** An error message may name its topic, so only the first few reasons are kept. */
    private void noteRefusal(String topic, SourceException.Refused refusal) {
        String why = LinkErrors.text(refusal);
        if (refusal.reason() != SourceException.Reason.MISSING
                && (refused.size() < MAX_REASONS || refused.containsKey(why))
                && refused.values().stream().noneMatch(topics -> topics.contains(topic))) {
            refused.computeIfAbsent(why, _ -> new TreeSet<>()).add(topic);
        }
    }

    /** For optional information that a source gives only to its administrators. */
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
