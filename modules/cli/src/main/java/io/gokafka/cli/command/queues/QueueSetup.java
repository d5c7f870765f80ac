package io.gokafka.cli.command.queues;

import static io.gokafka.cli.manifest.QueueKeys.MAX_PAUSE;
import static io.gokafka.cli.manifest.QueueKeys.PAUSE;
import static io.gokafka.cli.manifest.QueueKeys.TOPICS;

import io.gokafka.api.BrokerInfo;
import io.gokafka.api.TopicNames;
import io.gokafka.api.record.DeadLetter;
import io.gokafka.api.request.AlterTopicConfig;
import io.gokafka.api.request.AlterTopicConfig.Change;
import io.gokafka.api.request.CheckPrefixLimits;
import io.gokafka.api.request.DescribeConfig;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.GroupType;
import io.gokafka.api.request.ListOffsets;
import io.gokafka.api.request.Metadata;
import io.gokafka.api.request.QueueFigures;
import io.gokafka.api.request.RequestException;
import io.gokafka.cli.command.groups.ShareGroups;
import io.gokafka.cli.command.shared.ClientAccess;
import io.gokafka.cli.command.shared.JobTopics;
import io.gokafka.cli.command.shared.TargetOptions;
import io.gokafka.cli.error.CliException;
import io.gokafka.cli.manifest.QueueKeys;
import io.gokafka.cli.text.Amounts;
import io.gokafka.client.GokafkaClient;
import io.gokafka.common.text.TerminalText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Sets up a queue, for {@code queues create} and {@code apply}. All checks run before the first change, and each step is idempotent. Single
 * use.
 */
public final class QueueSetup {

    private static final String START = "share.auto.offset.reset";

    private static final String MAX_BYTES = "max.message.bytes";

    private static final String QUEUE_RETENTION = "queue.retention.ms";

    /** A dead letter has more headers than the original record, and is not compressed. */
    private static final long DEAD_LETTER_SIZE_FACTOR = 8;

    private static final long MIN_BATCH = 1 << 20;

    private static final long MAX_BATCH = 32 << 20;

    /** The queue after the setup. */
    public record Result(boolean isNew, String topic, Map<String, String> settings, List<String> warnings) {
        String setting(String name) {
            return settings.getOrDefault(name, "");
        }

        long number(String name) {
            return Long.parseLong(setting(name));
        }
    }

    private final GokafkaClient client;
    private final String group;
    private final List<String> warnings = new ArrayList<>();

    /** {@code group} is the queue's name. */
    public QueueSetup(GokafkaClient client, String group) {
        this.client = client;
        this.group = group;
    }

    /** The result of the checks. {@code listing} is the change that sets the topic list. */
    public record Checked(
            boolean isNew, String topic, Map<String, String> settings, List<Change> changes, Change listing) {
        /** The job topic and the dead-letter topic, with the properties that prefix limits check. */
        public List<CheckPrefixLimits.Topic> newTopics(String jobs, int partitions) {
            return List.of(
                    new CheckPrefixLimits.Topic(jobs, partitions, 0, Map.of(), false),
                    new CheckPrefixLimits.Topic(
                            letters(), 1, 0, Map.of("cleanup.policy", "delete", "retention.ms", "-1"), false));
        }

        /** The dead-letter topic. */
        public String letters() {
            return settings.getOrDefault(DeadLetter.TOPIC_SETTING, "");
        }

        /** The group settings that the setup writes. */
        public List<Change> allChanges() {
            return Stream.concat(changes.stream(), Stream.of(listing)).toList();
        }
    }

    /** Changes nothing, so the brokers have not validated the returned changes. */
    public Checked check(Optional<String> named, Map<String, String> given) {
        Optional<GroupType> type = ShareGroups.typeOf(client, group);
        if (type.filter(found -> found != GroupType.SHARE).isPresent()) {
            throw CliException.failed(
                    "'" + TerminalText.printable(group) + "' is a consumer group; choose another name for the queue");
        }
        List<DescribeConfig.Entry> before = client.groups().settings(group);

        SequencedSet<String> topics = type.isEmpty() ? new LinkedHashSet<>() : topicsOf(valuesOf(before));
        String topic = TargetOptions.checkedTopic(named.orElse(topics.isEmpty() ? group : topics.getFirst()));
        if (!topics.contains(topic)) {
            find(topic).ifPresent(found -> JobTopics.check(topic, found.configs()));
        }
        boolean isFurtherTopic = topics.add(topic) && topics.size() > 1;
        if (isFurtherTopic) {
            warnings.add("the queue now consumes these topics: " + String.join(", ", topics));
        }
        String prefix = deadLetterPrefix();
        Map<String, String> changed = changedSettings(before, given, prefix);
        Map<String, String> settings = valuesOf(before);
        settings.putAll(changed);
        if (isFurtherTopic && QueueKeys.isOrdered(settings)) {
            warnings.add(
                    "key order is guaranteed only within a topic, so two workers can hold jobs with the same key from different topics");
        }
        String letters = settings.getOrDefault(DeadLetter.TOPIC_SETTING, "");
        try {
            checkDeadLetterTopic(letters, topic, prefix);
        } catch (RequestException e) {
            throw withAdvice(letters, e);
        }
        List<Change> changes = changed.entrySet().stream()
                .map(each -> set(each.getKey(), each.getValue()))
                .toList();
        Change listing = set(TOPICS, String.join(",", topics));

        return new Checked(type.isEmpty(), topic, settings, changes, listing);
    }

    /** {@code given} holds the group settings from the flags. */
    public Result run(Optional<String> named, Optional<Integer> partitions, Map<String, String> given) {
        Checked queue = check(named, given);
        try {
            return run(queue, partitions);
        } catch (RequestException e) {
            throw withAdvice(queue.letters(), e);
        }
    }

    private Result run(Checked queue, Optional<Integer> partitions) {
        client.groups().checkSettings(group, queue.allChanges());
        String topic = queue.topic();
        Map<String, String> settings = queue.settings();
        checkLimits(queue, partitions.orElse(0));
        Metadata.Topic jobs = ensure(topic, partitions.orElse(0), Map.of());
        Map<String, String> ofJobs = valuesOf(client.topics().settings(topic));
        warnAbout(jobs, ofJobs, partitions);
        if (queue.isNew()) {
            warnAboutRetention(jobs, ofJobs);
        }
        long maxBytes = Math.clamp(
                DEAD_LETTER_SIZE_FACTOR * Long.parseLong(ofJobs.getOrDefault(MAX_BYTES, "0")), MIN_BATCH, MAX_BATCH);
        var _ = ensure(
                queue.letters(),
                1,
                Map.of(
                        DeadLetter.TOPIC_SWITCH,
                        "true",
                        "cleanup.policy",
                        "delete",
                        "retention.ms",
                        "-1",
                        "retention.bytes",
                        "-1",
                        MAX_BYTES,
                        Long.toString(maxBytes)));
        client.groups().alterSettings(group, queue.changes());
        if (settings.getOrDefault(START, "").equals("earliest")) {
            ShareGroups.beginUnused(client, group, jobs, new ListOffsets.Query.Earliest());
        } else {
            warnings.add("the group keeps its existing setting " + START + "=" + settings.get(START)
                    + ", so it may skip earlier jobs");
            if (queue.isNew()) {
                client.queues().reset(group, Map.of());
            }
        }
        // This comes last, so that the brokers do not initialize the group's offsets before the reset above.
        client.groups().alterSettings(group, List.of(queue.listing()));
        return new Result(queue.isNew(), topic, settings, warnings);
    }

    /** The settings that a new queue would get, without the topic list. */
    public Map<String, String> settingsIfNew(Map<String, String> given) {
        List<DescribeConfig.Entry> inherited = client.groups().settings(group).stream()
                .map(each -> each.source() != DescribeConfig.Source.GROUP
                        ? each
                        : new DescribeConfig.Entry(
                                each.name(),
                                each.fallbacks().stream().findFirst().map(DescribeConfig.Fallback::value),
                                DescribeConfig.Source.DEFAULT,
                                each.type(),
                                each.readOnly(),
                                each.documentation()))
                .toList();
        return changedSettings(inherited, given, deadLetterPrefix());
    }

    private void checkLimits(Checked queue, int partitions) {
        List<CheckPrefixLimits.Topic> missing = queue.newTopics(queue.topic(), partitions).stream()
                .filter(each -> find(each.name()).isEmpty())
                .toList();
        new ClientAccess(client).limitViolation(List.of(), missing).ifPresent(found -> {
            throw CliException.failed(found.message()
                    + "; nothing was changed. To use different settings, create the topic before the queue");
        });
    }

    private static Change set(String name, String value) {
        return new Change(name, AlterTopicConfig.Operation.SET, Optional.of(value));
    }

    /** Without a topic list, a group's topics are those that its workers have read. */
    private SequencedSet<String> topicsOf(Map<String, String> settings) {
        List<String> listed = QueueKeys.topicsIn(settings);
        return new LinkedHashSet<>(
                listed.isEmpty()
                        ? client.queues().figures(group).stream()
                                .map(QueueFigures::topic)
                                .toList()
                        : listed);
    }

    /** A flag overrides the group's current value, which overrides the default for queues. */
    private Map<String, String> changedSettings(
            List<DescribeConfig.Entry> before, Map<String, String> given, String prefix) {
        Map<String, String> now = valuesOf(before);
        now.putAll(given);
        long maxPause = Long.parseLong(now.getOrDefault(MAX_PAUSE, "0"));
        Map<String, String> changed = new TreeMap<>(Map.of(
                START,
                "earliest",
                "share.isolation.level",
                "read_committed",
                PAUSE,
                Long.toString(Math.min(1000, maxPause)),
                DeadLetter.TOPIC_SETTING,
                prefix + group,
                "errors.deadletterqueue.copy.record.enable",
                "true"));
        if (Long.parseLong(now.getOrDefault(PAUSE, "0")) > maxPause) {
            changed.put(MAX_PAUSE, now.getOrDefault(PAUSE, "0"));
        }
        before.stream()
                .filter(each -> each.source() == DescribeConfig.Source.GROUP
                        && !each.value().orElse("").isBlank())
                .forEach(each -> changed.remove(each.name()));
        changed.putAll(given);
        return changed;
    }

    /** Assumes the default if this user may not read the brokers' settings. */
    private String deadLetterPrefix() {
        String usual = "dlq.";
        try {
            return client.brokers().list().stream()
                    .filter(BrokerInfo::alive)
                    .findFirst()
                    .map(broker -> valuesOf(client.brokers().settings(Optional.of(broker.id())))
                            .getOrDefault("dead-letter-topic-prefix", usual))
                    .orElse(usual);
        } catch (RequestException e) {
            if (e.code() != ErrorCode.CLUSTER_DENIED) {
                throw e;
            }
            return usual;
        }
    }

    private void checkDeadLetterTopic(String letters, String topic, String prefix) {
        if (TopicNames.problem(letters).isPresent() || !letters.startsWith(prefix) || letters.equals(topic)) {
            throw CliException.usage("'" + TerminalText.printable(letters)
                    + "' cannot be the dead-letter topic; --dead-letter-topic must be a valid topic name that starts with '"
                    + prefix + "' and differs from the job topic");
        }
        if (find(letters)
                .filter(found -> !Boolean.parseBoolean(found.configs()
                        .getOrDefault(DeadLetter.TOPIC_SWITCH, "")
                        .strip()))
                .isPresent()) {
            throw CliException.failed("topic " + letters
                    + " already exists and does not accept dead letters; choose another --dead-letter-topic, or run: gokafka topics alter "
                    + letters + " --config " + DeadLetter.TOPIC_SWITCH + "=true");
        }
    }

    /** A team's ACL on its own prefix does not cover the dead-letter topic, and a broker reports only the first missing permission. */
    private static RequestException withAdvice(String letters, RequestException rejection) {
        String message = rejection.failure().message();
        if (rejection.code() != ErrorCode.TOPIC_DENIED || !message.contains("'" + letters + "'; an administrator ")) {
            return rejection;
        }
        return new RequestException(
                rejection.code(),
                message.substring(0, message.lastIndexOf("; ")) + ", which is the queue's dead-letter topic;"
                        + " an administrator can grant access with: gokafka acls allow USER --topic " + letters
                        + " --all");
    }

    private void warnAbout(Metadata.Topic jobs, Map<String, String> settings, Optional<Integer> partitions) {
        if (settings.getOrDefault("cleanup.policy", "").contains("compact")) {
            warnings.add("topic " + jobs.name()
                    + " is compacted, so a waiting job can be deleted when a later job has the same key");
        }
        if (partitions.filter(wanted -> wanted != jobs.partitions().size()).isPresent()) {
            warnings.add("topic " + jobs.name() + " already exists and keeps its "
                    + Amounts.plural(jobs.partitions().size(), "partition"));
        }
    }

    /** Whoever gave the topic its own retention may rely on it to erase records. Older brokers lack the setting, and do not wait. */
    private void warnAboutRetention(Metadata.Topic jobs, Map<String, String> settings) {
        if (!jobs.configs().getOrDefault("retention.ms", "-1").strip().equals("-1")
                && settings.getOrDefault(QUEUE_RETENTION, "").equals("-1")) {
            warnings.add("topic " + jobs.name() + " now keeps unfinished jobs beyond its retention.ms; if they must be"
                    + " deleted in time, run: gokafka topics alter " + jobs.name() + " --config " + QUEUE_RETENTION
                    + "=0");
        }
    }

    /** An existing topic needs no permission to create it. */
    private Metadata.Topic ensure(String topic, int partitions, Map<String, String> settings) {
        try {
            return find(topic).orElseGet(() -> client.topics().create(topic, partitions, 0, settings));
        } catch (RequestException e) {
            if (e.code() != ErrorCode.TOPIC_EXISTS) {
                throw e;
            }
            return client.topics().describe(topic);
        }
    }

    private Optional<Metadata.Topic> find(String topic) {
        try {
            return Optional.of(client.topics().describe(topic));
        } catch (RequestException e) {
            if (e.code() != ErrorCode.UNKNOWN_TOPIC) {
                throw e;
            }
            return Optional.empty();
        }
    }

    private static Map<String, String> valuesOf(List<DescribeConfig.Entry> settings) {
        Map<String, String> values = new HashMap<>();
        settings.forEach(each -> each.value().ifPresent(value -> values.put(each.name(), value.strip())));
        return values;
    }
}
