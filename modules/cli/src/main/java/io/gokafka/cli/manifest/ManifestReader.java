package io.gokafka.cli.manifest;

import io.gokafka.api.TopicNames;
import io.gokafka.api.config.Quantities;
import io.gokafka.broker.admin.SettingValues;
import io.gokafka.broker.config.TopicKeys;
import io.gokafka.broker.topic.TopicSetting;
import io.gokafka.cli.error.CliException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads a file, and validates everything that needs no cluster. An error throws {@link CliException} with its line number. */
public final class ManifestReader {
    private ManifestReader() {}

    /** Password files are resolved relative to the file. */
    public static Manifest read(Path file) throws IOException {
        if (Files.isDirectory(file)) {
            throw CliException.usage(file + " is a directory; specify a single YAML file");
        }
        try (InputStream in = Files.newInputStream(file)) {
            return read(file, in);
        }
    }

    /** Reads a stream as if it were this file. */
    public static Manifest read(Path file, InputStream in) throws IOException {
        Yaml root = YamlReader.read(file.toString(), in)
                .only(List.of("cluster", "topics", "queues", "users", "quotas", "limits"));
        if (root instanceof Yaml.Nothing) {
            throw root.place()
                    .error("the file is empty; expected any of the keys topics, queues, users, quotas or limits");
        }
        return new Manifest(
                root.find("cluster").map(TargetCluster::read),
                topics(root.section("topics")),
                root.section("queues").entries().stream()
                        .map(ManifestReader::queue)
                        .toList(),
                AccessReader.users(root.section("users"), file),
                AccessReader.quotas(root.section("users"), root.section("quotas")),
                LimitsSection.read(root.section("limits")));
    }

    private static List<Manifest.Topic> topics(Yaml section) {
        Map<String, Manifest.Topic> byNameInMetrics = new LinkedHashMap<>();
        for (Yaml.Entry entry : section.entries()) {
            Manifest.Topic other = byNameInMetrics.put(entry.key().replace('.', '_'), topic(entry));
            if (other != null) {
                throw entry.place()
                        .error("topic '" + entry.key() + "' differs from topic '" + other.name()
                                + "' only in '.' and '_'; rename one of them");
            }
        }
        return List.copyOf(byNameInMetrics.values());
    }

    private static Manifest.Topic topic(Yaml.Entry entry) {
        Yaml topic = entry.value().only(List.of("partitions", "replication-factor", "config"));
        Map<String, String> settings = new TreeMap<>();
        Map<String, Place> unknown = new TreeMap<>();
        for (Yaml.Entry setting : topic.section("config").entries()) {
            String value = setting.value() instanceof Yaml.Sequence list
                    ? list.values().stream().map(Yaml::text).collect(Collectors.joining(","))
                    : setting.value().text();
            setting.place().check(() -> SettingValues.checkForTopic(setting.key(), value));
            settings.put(setting.key(), value);
            if (!TopicSetting.isKnown(setting.key())) {
                unknown.put(setting.key(), setting.place());
            }
        }
        return new Manifest.Topic(
                entry.place(),
                topicName(entry.place(), entry.key()),
                topic.find("partitions").map(count -> count.number(1, TopicKeys.MAX_PARTITIONS)),
                topic.find("replication-factor").map(count -> count.number(1, Short.MAX_VALUE)),
                settings,
                unknown);
    }

    private static String topicName(Place place, String name) {
        TopicNames.problem(name).ifPresent(problem -> {
            throw place.error(problem);
        });
        if (TopicNames.isInternal(name)) {
            throw place.error("topic '" + name + "' is internal; remove it from the file");
        }
        return name;
    }

    private static Manifest.Queue queue(Yaml.Entry entry) {
        Yaml queue = entry.value()
                .only(Stream.concat(
                                Stream.of("topic", "config", QueueKeys.ORDERED_BY_KEY),
                                QueueKeys.SETTINGS.keySet().stream())
                        .toList());
        Map<String, String> settings = new TreeMap<>();
        QueueKeys.SETTINGS.forEach((key, name) ->
                queue.find(key).ifPresent(value -> settings.put(name, groupValue(name, value))));
        queue.find(QueueKeys.ORDERED_BY_KEY)
                .map(Yaml::flag)
                .ifPresent(isOrdered ->
                        settings.put(QueueKeys.ORDERING, isOrdered ? QueueKeys.BY_KEY : QueueKeys.UNORDERED));
        for (Yaml.Entry setting : queue.section("config").entries()) {
            if (setting.key().equals(QueueKeys.TOPICS)
                    || settings.put(setting.key(), groupValue(setting.key(), setting.value())) != null) {
                throw setting.place()
                        .error("'" + setting.key() + "' is set by another key of the queue; remove this line");
            }
        }
        return new Manifest.Queue(
                entry.place(),
                entry.key(),
                queue.section("topic").items().stream()
                        .map(name -> topicName(name.place(), name.text()))
                        .toList(),
                settings);
    }

    private static String groupValue(String name, Yaml value) {
        String text = value.text().strip();
        if (!name.endsWith(".ms")) {
            return text.matches("(?i)true|false") ? text.toLowerCase(Locale.ROOT) : text;
        }
        value.place().check(() -> TopicSetting.refuseAmbiguous(name, text));
        return Long.toString(
                value.place().parsed(() -> Quantities.duration(text).toMillis()));
    }
}
