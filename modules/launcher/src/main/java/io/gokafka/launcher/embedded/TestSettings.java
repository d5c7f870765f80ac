package io.gokafka.launcher.embedded;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A test broker's settings: the test's own, on top of defaults that remove delays. docs/reference/test-broker.md lists the defaults. */
final class TestSettings {
    private static final Set<String> RESERVED =
            Set.of("id", "data-dir", "join-addr", "raft-addr", "raft-advertised-addr", "raft-peers", "transports");

    private static final Map<String, String> DEFAULTS = Map.ofEntries(
            Map.entry("storage", "file"),
            Map.entry("durability", "os"),
            Map.entry("founding-wait", "0ms"),
            Map.entry("shutdown-timeout", "0ms"),
            Map.entry("grpc-drain-timeout", "0ms"),
            Map.entry("kafka-drain-timeout", "0ms"),
            Map.entry("group-initial-rebalance-delay", "0ms"),
            Map.entry("group-heartbeat-interval", "100ms"),
            Map.entry("group-consumer-min-heartbeat-interval", "50ms"),
            Map.entry("group-consumer-min-session-timeout", "1s"),
            Map.entry("group-min-session-timeout", "100ms"),
            Map.entry("offsets-topic-partitions", "1"),
            Map.entry("transactions-topic-partitions", "1"),
            Map.entry("share-topic-partitions", "1"),
            Map.entry("disk-reserve", "0"),
            Map.entry("scrub-rate", "0"),
            Map.entry("log-level", "info"));

    private TestSettings() {}

    /**
     * Each broker's settings, without addresses and directories. A setting for one broker overrides one for all.
     *
     * @param triples repeated groups of a broker's number (0 for all brokers), a key and a value
     */
    static List<Map<String, String>> ofEachBroker(int brokers, List<String> triples) {
        List<Map<String, String>> all = new ArrayList<>();
        for (int number = 1; number <= brokers; number++) {
            Map<String, String> settings = new HashMap<>(DEFAULTS);
            settings.putAll(chosenFor(0, triples));
            settings.putAll(chosenFor(number, triples));
            all.add(settings);
        }
        return all;
    }

    private static Map<String, String> chosenFor(int number, List<String> triples) {
        Map<String, String> chosen = new HashMap<>();
        for (int i = 0; i < triples.size(); i += 3) {
            String key = triples.get(i + 1);
            if (RESERVED.contains(key)) {
                throw new IllegalArgumentException(
                        "the setting '" + key + "' is managed by gokafka-test and cannot be changed; remove it");
            }
            if (Integer.parseInt(triples.get(i)) == number) {
                chosen.put(key, triples.get(i + 2));
            }
        }
        return chosen;
    }
}
