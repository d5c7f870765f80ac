package io.gokafka.broker.metadata.decision;

import io.gokafka.api.BrokerId;
import io.gokafka.api.request.AlterBrokerConfig;
import io.gokafka.api.request.AlterTopicConfig;
import io.gokafka.api.request.AlterTopicConfig.Change;
import io.gokafka.api.request.DescribeConfig;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.dynamic.BrokerConfigs;
import io.gokafka.broker.dynamic.BrokerLimits;
import io.gokafka.broker.dynamic.DynamicSetting;
import io.gokafka.broker.dynamic.DynamicSettings;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.ClusterRecord;
import io.gokafka.broker.metadata.ClusterState;
import io.gokafka.broker.state.Decision;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Validates changes to dynamic broker settings and turns them into records. A request applies in full or not at all. Pure. */
public final class BrokerConfigDecisions {
    /** In characters. Keeps a value within the 65,535 bytes that {@code writeUTF} can encode in a metadata record. */
    private static final int MAX_VALUE = 20_000;

    private BrokerConfigDecisions() {}

    public static Decision<AlterBrokerConfig.Result> alter(ClusterState state, AlterBrokerConfig request) {
        ClusterImage image = state.view();
        request.broker().ifPresent(image::requireBroker);
        ConfigDecisions.checkNamedOnce(request.changes());
        if (isApplied(image, request)) {
            return Decision.unchanged(new AlterBrokerConfig.Result());
        }
        Map<String, String> values = changed(image.brokerConfigs(), request);
        values.keySet().stream()
                .filter(DynamicSettings.OF_CLUSTER_ONLY::contains)
                .forEach(name -> {
                    if (request.broker().isPresent()) {
                        throw new RequestException(
                                ErrorCode.INVALID_REQUEST,
                                "'" + name + "' is a cluster-wide setting: do not specify a broker");
                    }
                });
        check(image, image.brokerConfigs().with(request.broker(), values));
        return ClusterDecisions.decision(
                request.validateOnly()
                        ? List.of()
                        : List.of(new ClusterRecord.BrokerConfigured(request.broker(), values)),
                new AlterBrokerConfig.Result());
    }

    /** Whether the request would change nothing in this image. */
    private static boolean isApplied(ClusterImage image, AlterBrokerConfig request) {
        return changed(image.brokerConfigs(), request)
                .equals(image.brokerConfigs().setFor(request.broker()));
    }

    public static Map<String, String> changed(BrokerConfigs before, AlterBrokerConfig request) {
        Map<String, String> values = new TreeMap<>(before.setFor(request.broker()));
        if (request.replace()) {
            // Kafka's replace-all request (AlterConfigs) never changes these settings, so keep them.
            values.keySet().retainAll(DynamicSettings.OF_CLUSTER_ONLY);
        }
        for (Change change : request.changes()) {
            if (change.operation() == AlterTopicConfig.Operation.DELETE) {
                values.remove(change.name()); // of any name, as in Kafka
            } else {
                values.put(change.name(), value(change, before.valuesOf(change.name(), request.broker())));
            }
        }
        return values;
    }

    private static String value(Change change, List<DescribeConfig.Fallback> before) {
        DynamicSetting setting = DynamicSettings.named(change.name());
        if (ConfigDecisions.value(change).length() > MAX_VALUE) {
            throw new RequestException(
                    ErrorCode.INVALID_CONFIG,
                    "the value of '" + setting.name() + "' must be at most " + MAX_VALUE + " characters");
        }
        if (change.operation() == AlterTopicConfig.Operation.SET) {
            return setting.stored(ConfigDecisions.value(change));
        }
        if (setting.type() != DescribeConfig.Type.LIST) {
            throw ConfigDecisions.noList(setting.name());
        }
        return setting.stored(ConfigDecisions.edited(
                before.isEmpty() ? setting.usual() : before.getFirst().value(), change));
    }

    private static void check(ClusterImage image, BrokerConfigs after) {
        for (Optional<BrokerId> owner : after.owners()) {
            BrokerLimits limits = after.limits(owner);
            if (limits.perIp().orElse(1) == 0 && limits.perIpOverrides().isEmpty()) {
                throw new RequestException(
                        ErrorCode.INVALID_CONFIG,
                        "max.connections.per.ip=0 would block every client: list the allowed addresses in max.connections.per.ip.overrides");
            }
        }
        ConfigDecisions.checkWithDefaults(Map.of(), after);
        Set<Map<String, String>> checked = new HashSet<>();
        for (ClusterImage.Topic topic : image.topics().values()) {
            try {
                if (checked.add(topic.configs())) {
                    ConfigDecisions.checkWithDefaults(topic.configs(), after);
                }
            } catch (RequestException e) {
                throw new RequestException(
                        e.code(),
                        "the new defaults would be invalid for topic '" + topic.name() + "': " + e.getMessage());
            }
        }
    }
}
