package io.gokafka.broker.request;

import io.gokafka.api.BrokerId;
import io.gokafka.api.config.Settings;
import io.gokafka.api.request.DescribeConfig;
import io.gokafka.api.request.DescribeConfig.Entry;
import io.gokafka.api.request.DescribeConfig.Fallback;
import io.gokafka.api.request.DescribeConfig.Resource;
import io.gokafka.api.request.DescribeConfig.Source;
import io.gokafka.api.request.DescribeNewTopicConfig;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.config.BrokerConfig;
import io.gokafka.broker.config.BrokerSettings;
import io.gokafka.broker.dynamic.BrokerConfigs;
import io.gokafka.broker.dynamic.DynamicSettings;
import io.gokafka.broker.hosting.MissingFeature;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.control.ClusterMetadata;
import io.gokafka.broker.topic.TopicConfig;
import io.gokafka.broker.topic.TopicSetting;
import io.gokafka.common.topic.TopicSynonyms;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Describes topic settings and this broker's settings, each with its fallback values.
 *
 * <p>Threading: thread-safe.
 */
public final class ConfigDescription implements Handler<DescribeConfig, DescribeConfig.Result> {
    /** An internal topic keeps its latest state permanently, in snapshots. These are the equivalent Kafka settings. */
    private static final Map<String, String> OF_INTERNAL_TOPICS =
            Map.of("cleanup.policy", "compact", "retention.ms", "-1", "retention.bytes", "-1");

    private final BrokerId self;
    private final ClusterMetadata metadata;
    private final BrokerSettings settings;
    private final TopicConfig brokerDefaults;

    ConfigDescription(BrokerId self, ClusterMetadata metadata, BrokerSettings settings) {
        this.self = self;
        this.metadata = metadata;
        this.settings = settings;
        this.brokerDefaults = DynamicSettings.topicDefaults(BrokerConfig.from(settings.settings()));
    }

    @Override
    public CompletableFuture<DescribeConfig.Result> handle(DescribeConfig request, RequestContext context) {
        List<Entry> entries = switch (request.resource()) {
            case Resource.Topic(String name) -> topic(name);
            case Resource.Group _ -> throw MissingFeature.ofRequest("DescribeConfig for a group");
            case Resource.Broker(BrokerId id) -> broker(id);
        };
        return CompletableFuture.completedFuture(new DescribeConfig.Result(entries));
    }

    private List<Entry> topic(String name) {
        ClusterImage.Topic topic = metadata.image()
                .topic(name)
                .orElseThrow(() -> new RequestException(
                        ErrorCode.UNKNOWN_TOPIC, "topic '" + name + "' does not exist; see 'gokafka topics list'"));
        if (topic.isInternal()) {
            Map<String, String> own = new TreeMap<>(topic.configs());
            own.putAll(OF_INTERNAL_TOPICS);
            return topic(own, BrokerConfigs.NONE);
        }
        return topic(topic.configs(), metadata.image().brokerConfigs());
    }

    DescribeNewTopicConfig.Result ofNewTopic(DescribeNewTopicConfig request) {
        return new DescribeNewTopicConfig.Result(
                topic(request.configs(), metadata.image().brokerConfigs()));
    }

    private List<Entry> topic(Map<String, String> own, BrokerConfigs defaults) {
        List<Entry> entries = new ArrayList<>(known(own, defaults));
        new TreeMap<>(own).forEach((name, value) -> {
            if (!TopicSetting.isKnown(name)) {
                entries.add(new Entry(
                        name,
                        Optional.of(value),
                        Source.TOPIC,
                        DescribeConfig.Type.STRING,
                        false,
                        "The feature that defines this setting is not installed on this broker.",
                        List.of(new Fallback("", Source.DEFAULT))));
            }
        });
        return entries;
    }

    private List<Entry> known(Map<String, String> own, BrokerConfigs defaults) {
        TopicConfig config = brokerDefaults.with(own);
        return TopicSetting.all().stream()
                .filter(setting -> !setting.isAlias() || own.containsKey(setting.name()))
                .map(setting -> {
                    List<Fallback> set = Stream.concat(
                                    Stream.ofNullable(own.get(setting.name()))
                                            .map(value -> new Fallback(setting.told(value, config), Source.TOPIC)),
                                    Stream.ofNullable(TopicSynonyms.ON_BROKERS.get(setting.name()))
                                            .flatMap(name -> defaults.valuesOf(name, Optional.of(self)).stream()))
                            .toList();
                    return entry(
                            setting.name(),
                            setting.type(),
                            setting.documentation(),
                            set,
                            inFile(setting),
                            setting.text().apply(DynamicSettings.USUAL_TOPIC));
                })
                .toList();
    }

    private Optional<String> inFile(TopicSetting setting) {
        return Optional.ofNullable(DynamicSettings.DEFAULTS_IN_FILE.get(setting.name()))
                .filter(settings.settings()::isSet)
                .map(_ -> setting.text().apply(brokerDefaults));
    }

    /** Describes a setting. The first value present is the effective one, and the rest are its fallbacks. */
    public static Entry entry(
            String name,
            DescribeConfig.Type type,
            String documentation,
            Optional<Fallback> own,
            Optional<String> onBroker,
            String usual) {
        return entry(name, type, documentation, own.stream().toList(), onBroker, usual);
    }

    /** Describes a setting, given all of its values from the metadata in order of precedence. */
    static Entry entry(
            String name,
            DescribeConfig.Type type,
            String documentation,
            List<Fallback> set,
            Optional<String> onBroker,
            String usual) {
        List<Fallback> values = new ArrayList<>(set);
        onBroker.ifPresent(value -> values.add(new Fallback(value, Source.BROKER)));
        values.add(new Fallback(usual, Source.DEFAULT));
        Fallback used = values.getFirst();
        return new Entry(
                name,
                Optional.of(used.value()),
                used.source(),
                type,
                false,
                documentation,
                values.subList(1, values.size()));
    }

    private List<Entry> broker(BrokerId id) {
        if (!id.equals(self)) {
            throw new RequestException(
                    metadata.image().broker(id).isPresent() ? ErrorCode.INVALID_REQUEST : ErrorCode.UNKNOWN_BROKER,
                    "broker '" + self + "' can describe only its own settings, not those of broker '" + id + "'");
        }
        Map<String, Entry> defaults = new BrokerSettings(Settings.defaults(), settings.keys())
                .describe().stream().collect(Collectors.toMap(Entry::name, Function.identity()));
        return settings.describe().stream()
                .map(entry -> entry.source() == Source.DEFAULT
                        ? entry
                        : withDefault(entry, Objects.requireNonNull(defaults.get(entry.name()))))
                .toList();
    }

    private static Entry withDefault(Entry entry, Entry usual) {
        return new Entry(
                entry.name(),
                entry.value(),
                entry.source(),
                entry.type(),
                entry.readOnly(),
                entry.documentation(),
                usual.value().map(value -> new Fallback(value, Source.DEFAULT)).stream()
                        .toList());
    }
}
