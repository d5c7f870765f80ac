package io.gokafka.broker.metadata.decision;

import static io.gokafka.broker.metadata.decision.ClusterDecisions.decision;

import io.gokafka.api.BrokerId;
import io.gokafka.api.record.DeadLetter;
import io.gokafka.api.request.AlterTopicConfig;
import io.gokafka.api.request.AlterTopicConfig.Change;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.dynamic.BrokerConfigs;
import io.gokafka.broker.dynamic.DynamicSettings;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.ClusterRecord;
import io.gokafka.broker.metadata.ClusterState;
import io.gokafka.broker.metadata.TopicGuards;
import io.gokafka.broker.metadata.TopicPlan;
import io.gokafka.broker.state.Decision;
import io.gokafka.broker.state.FeatureLevel;
import io.gokafka.broker.topic.TopicConfig;
import io.gokafka.broker.topic.TopicSetting;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Validates changes to a topic's settings and turns them into records. A request applies in full or not at all. Pure. */
public final class ConfigDecisions {
    private static final int DEAD_LETTER_BYTES = 1000;

    private ConfigDecisions() {}

    /** Changes a topic's settings. {@code usual} is this broker's default retention, and {@code now} is in epoch milliseconds. */
    public static Decision<AlterTopicConfig.Result> alter(
            ClusterState state, AlterTopicConfig request, TopicConfig.Retention usual, long now, boolean hasStore) {
        ClusterImage.Topic topic = TopicDecisions.changeable(state.view(), request.topic());
        checkNamedOnce(request.changes());
        Map<String, String> configs = new TreeMap<>(topic.configs());
        if (request.replace()) {
            // A tool that replaces all settings is unaware of deletion protection, and must not remove it.
            configs.keySet().retainAll(Set.of(TopicSetting.DELETION_PROTECTION));
        }
        for (Change change : request.changes()) {
            switch (change.operation()) {
                case SET ->
                    configs.put(
                            TopicSetting.named(change.name()).name(),
                            TopicSetting.stored(change.name(), value(change)));
                // Any name is accepted, as in Apache Kafka, because tools delete settings that we do not have.
                case DELETE -> configs.remove(change.name());
                case APPEND, SUBTRACT ->
                    configs.put(
                            change.name(),
                            edited(
                                    TopicSetting.named(change.name()),
                                    change,
                                    state.view().brokerConfigs().under(configs, Optional.empty())));
            }
        }
        check(topic.name(), configs, state.view());
        TieringRules.checkChange(topic.configs(), configs, hasStore);
        checkNewValues(topic.configs(), configs, state.view().brokerConfigs(), usual);
        Stream.concat(configs.keySet().stream(), topic.configs().keySet().stream())
                .filter(name -> TopicSetting.isFollowedByCopies(name)
                        && !Objects.equals(configs.get(name), topic.configs().get(name)))
                .forEach(name -> TopicGuards.checkChange(state.view(), topic, "the setting " + name));
        List<ClusterRecord> records = DelayRules.configure(topic, configs, now);
        TopicPlan.check(state.view(), List.of(TopicPlan.Topic.of(topic).with(configs)), usual);
        boolean unchanged = request.validateOnly() || configs.equals(topic.configs());
        return decision(unchanged ? List.of() : records, new AlterTopicConfig.Result());
    }

    /**
     * Rejects newly set values that are well-formed but would not take effect as written. Existing values, which may come from an earlier
     * version or another cluster, do not block other changes.
     *
     * @param usual the default retention from this broker's configuration
     */
    public static void checkNewValues(
            Map<String, String> before,
            Map<String, String> after,
            BrokerConfigs defaults,
            TopicConfig.Retention usual) {

        after.forEach((name, value) -> {
            if (!value.equals(before.get(name))) {
                TopicSetting.refuseAmbiguous(name, value);
            }
        });
        TieringRules.checkInherited(
                defaults.under(before, Optional.empty()), defaults.under(after, Optional.empty()), usual);
    }

    /** Rejects topic settings that are invalid. */
    static void check(String topic, Map<String, String> configs, ClusterImage image) {
        TopicConfig.check(configs);
        // An older broker would reject the writes to a topic with a setting that it does not know.
        if (configs.containsKey(TopicSetting.QUEUE_RETENTION) && !image.level().includes(FeatureLevel.REMOVALS)) {
            throw new RequestException(
                    ErrorCode.INVALID_CONFIG,
                    "topic setting '" + TopicSetting.QUEUE_RETENTION + "' requires feature level "
                            + FeatureLevel.REMOVALS.number()
                            + ": finish upgrading the brokers first; see 'gokafka status'");
        }
        TieringRules.check(configs);
        checkWithDefaults(configs, image.brokerConfigs());
        TopicGuards.checkSettings(image, topic, configs);
        if (Boolean.parseBoolean(
                configs.getOrDefault(DeadLetter.TOPIC_SWITCH, "").strip())) {
            checkDeadLettersFit(
                    DynamicSettings.USUAL_TOPIC.with(image.brokerConfigs().under(configs, Optional.empty())));
        }
    }

    /** Rejects topic settings that conflict with the defaults of any broker. */
    static void checkWithDefaults(Map<String, String> configs, BrokerConfigs defaults) {
        for (Optional<BrokerId> owner : defaults.owners()) {
            var _ = TopicConfig.of(defaults.under(configs, owner), DynamicSettings.USUAL_TOPIC);
        }
    }

    private static void checkDeadLettersFit(TopicConfig config) {
        if (config.maxBatchBytes() < DEAD_LETTER_BYTES) {
            throw new RequestException(
                    ErrorCode.INVALID_CONFIG,
                    "max.message.bytes must be at least " + DEAD_LETTER_BYTES
                            + " to fit the dead-letter headers: increase it or remove " + DeadLetter.TOPIC_SWITCH);
        }
    }

    static void checkNamedOnce(List<Change> changes) {
        Set<String> names = new HashSet<>();
        for (Change change : changes) {
            if (!names.add(change.name())) {
                throw new RequestException(
                        ErrorCode.INVALID_REQUEST, "setting '" + change.name() + "' is specified more than once");
            }
        }
    }

    static String value(Change change) {
        return change.value()
                .orElseThrow(() -> new RequestException(
                        ErrorCode.INVALID_REQUEST, "setting '" + change.name() + "' requires a value"));
    }

    private static String edited(TopicSetting setting, Change change, Map<String, String> configs) {
        if (!setting.isList()) {
            throw noList(setting.name());
        }
        return edited(configs.getOrDefault(setting.name(), setting.text().apply(DynamicSettings.USUAL_TOPIC)), change);
    }

    /** Applies an APPEND or SUBTRACT operation to a comma-separated list. */
    static String edited(String now, Change change) {
        List<String> items = new ArrayList<>(items(now));
        List<String> named = items(value(change));
        if (change.operation() == AlterTopicConfig.Operation.SUBTRACT) {
            items.removeAll(named);
        } else {
            named.stream().filter(item -> !items.contains(item)).forEach(items::add);
        }
        return String.join(",", items);
    }

    static RequestException noList(String setting) {
        return new RequestException(
                ErrorCode.INVALID_CONFIG,
                "cannot append to or subtract from setting '" + setting + "': it is not a list");
    }

    private static List<String> items(String list) {
        return Arrays.stream(list.split(",", -1))
                .map(String::strip)
                .filter(item -> !item.isEmpty())
                .distinct()
                .toList();
    }
}
