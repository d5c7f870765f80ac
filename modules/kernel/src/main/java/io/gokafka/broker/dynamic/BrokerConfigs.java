package io.gokafka.broker.dynamic;

import io.gokafka.api.BrokerId;
import io.gokafka.api.request.DescribeConfig.Fallback;
import io.gokafka.api.request.DescribeConfig.Source;
import io.gokafka.common.topic.TopicSynonyms;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The dynamic broker settings stored in the metadata. A per-broker value overrides the cluster-wide value. Immutable.
 *
 * @param byBroker the per-broker values; none of these maps is empty
 */
public record BrokerConfigs(Map<String, String> cluster, Map<BrokerId, Map<String, String>> byBroker) {
    public static final BrokerConfigs NONE = new BrokerConfigs(Map.of(), Map.of());

    /** The values that were set for one broker, or for the cluster. */
    public Map<String, String> setFor(Optional<BrokerId> broker) {
        return broker.map(id -> byBroker.getOrDefault(id, Map.of())).orElse(cluster);
    }

    /** Returns a copy with the values of one broker, or of the cluster, replaced. */
    public BrokerConfigs with(Optional<BrokerId> broker, Map<String, String> values) {
        if (broker.isEmpty()) {
            return new BrokerConfigs(Map.copyOf(values), byBroker);
        }
        Map<BrokerId, Map<String, String>> changed = new HashMap<>(byBroker);
        changed.put(broker.get(), Map.copyOf(values));
        changed.values().removeIf(Map::isEmpty);
        return new BrokerConfigs(cluster, Map.copyOf(changed));
    }

    /** The cluster and the brokers that have settings. The cluster comes first, as an empty {@code Optional}. */
    public List<Optional<BrokerId>> owners() {
        return Stream.concat(
                        Stream.of(Optional.<BrokerId>empty()),
                        byBroker.keySet().stream().sorted().map(Optional::of))
                .filter(owner -> !setFor(owner).isEmpty())
                .toList();
    }

    /** The values of one setting in order of precedence, starting with the effective one. */
    public List<Fallback> valuesOf(String name, Optional<BrokerId> broker) {
        return Stream.concat(
                        broker
                                .map(_ -> setFor(broker).get(name))
                                .map(value -> new Fallback(value, Source.BROKER_OVERRIDE))
                                .stream(),
                        Stream.ofNullable(cluster.get(name)).map(value -> new Fallback(value, Source.CLUSTER)))
                .toList();
    }

    /** Merges a topic's own settings with the defaults in effect on a broker. The keys are topic setting names. */
    public Map<String, String> under(Map<String, String> own, Optional<BrokerId> broker) {
        Map<String, String> values = inForce(broker);
        if (values.isEmpty()) {
            return own;
        }
        Map<String, String> all = new HashMap<>(own);
        TopicSynonyms.ON_BROKERS.forEach((setting, name) -> all.computeIfAbsent(setting, _ -> values.get(name)));
        return all;
    }

    /** The cluster name, or an empty string if it has none. */
    public String clusterName() {
        return cluster.getOrDefault(DynamicSettings.CLUSTER_NAME, "");
    }

    /** The cluster-wide settings that a copy of the cluster inherits. */
    public static Map<String, String> withoutName(Map<String, String> ofCluster) {
        Map<String, String> inherited = new TreeMap<>(ofCluster);
        inherited.remove(DynamicSettings.CLUSTER_NAME);
        return inherited;
    }

    /** The limits that apply on a broker. */
    public BrokerLimits limits(Optional<BrokerId> broker) {
        return BrokerLimits.of(inForce(broker));
    }

    private Map<String, String> inForce(Optional<BrokerId> broker) {
        Map<String, String> values = new HashMap<>(cluster);
        values.putAll(setFor(broker));
        return values;
    }
}
