package io.gokafka.broker.request;

import io.gokafka.api.BrokerId;
import io.gokafka.api.config.ConfigKey;
import io.gokafka.api.config.Settings;
import io.gokafka.api.request.DescribeConfig;
import io.gokafka.api.request.DescribeConfig.Entry;
import io.gokafka.api.request.DescribeConfig.Fallback;
import io.gokafka.api.request.DescribeConfig.Resource;
import io.gokafka.api.request.DescribeConfig.Source;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.config.BrokerConfig;
import io.gokafka.broker.config.BrokerSettings;
import io.gokafka.broker.config.LimitKeys;
import io.gokafka.broker.config.LogKeys;
import io.gokafka.broker.config.RetentionKeys;
import io.gokafka.broker.hosting.MissingFeature;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.ClusterMetadata;
import io.gokafka.broker.topic.SchemaSettings;
import io.gokafka.broker.topic.TopicConfig;
import io.gokafka.broker.topic.TopicSetting;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Describes the settings of topics and of this broker, each with what it falls back to.
 *
 * <p>Threading: safe for use by several threads.
 */
public final class ConfigDescription implements Handler<DescribeConfig, DescribeConfig.Result> {
    /** The settings of topics whose default a broker's configuration can say, by the broker's key. */
    private static final Map<String, ConfigKey<?>> FROM_BROKER = Map.of(
            "max.message.bytes", LimitKeys.MAX_RECORD_BYTES,
            "segment.bytes", LogKeys.SEGMENT_BYTES,
            "segment.ms", LogKeys.SEGMENT_AGE,
            "retention.ms", RetentionKeys.RETENTION_TIME,
            "retention.bytes", RetentionKeys.RETENTION_BYTES);

    private final BrokerId self;
    private final ClusterMetadata metadata;
    private final BrokerSettings settings;
    private final TopicConfig brokerDefaults;
    private final TopicConfig usualTopics = topicDefaults(BrokerConfig.from(Settings.defaults()));

    ConfigDescription(BrokerId self, ClusterMetadata metadata, BrokerSettings settings) {
        this.self = self;
        this.metadata = metadata;
        this.settings = settings;
        this.brokerDefaults = topicDefaults(BrokerConfig.from(settings.settings()));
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
                        ErrorCode.UNKNOWN_TOPIC, "topic '" + name + "' does not exist: gokafka topics list shows all"));
        TopicConfig config = TopicConfig.of(topic.configs(), brokerDefaults);
        TopicConfig unset = TopicConfig.of(Map.of(), brokerDefaults);
        return TopicSetting.all().stream()
                .filter(setting -> !SchemaSettings.isAlias(setting.name())
                        || topic.configs().containsKey(setting.name()))
                .map(setting -> entry(
                        setting.name(),
                        setting.type(),
                        setting.documentation(),
                        Optional.ofNullable(topic.configs().get(setting.name()))
                                .map(own -> new Fallback(setting.told(own, config), Source.TOPIC)),
                        Optional.ofNullable(FROM_BROKER.get(setting.name()))
                                .filter(settings.settings()::isSet)
                                .map(_ -> setting.text().apply(unset)),
                        setting.text().apply(usualTopics)))
                .toList();
    }

    /** A setting with the first value that there is, and the others as what it falls back to. */
    public static Entry entry(
            String name,
            DescribeConfig.Type type,
            String documentation,
            Optional<Fallback> own,
            Optional<String> onBroker,
            String usual) {
        List<Fallback> values = new ArrayList<>();
        own.ifPresent(values::add);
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
                    "broker '" + self + "' tells its own settings only, not those of broker '" + id + "'");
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

    /** The settings of a topic that overrides none, on a broker with this configuration. */
    public static TopicConfig topicDefaults(BrokerConfig config) {
        return TopicConfig.defaults(
                config.log(),
                config.limits().maxRecordBytes(),
                new TopicConfig.Retention(
                        config.retention().maxAgeMillis(), config.retention().maxBytes()));
    }
}
