package io.gokafka.cli.command.brokers;

import io.gokafka.api.BrokerId;
import io.gokafka.api.BrokerInfo;
import io.gokafka.api.HostPort;
import io.gokafka.cli.text.Json;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** A broker as text and JSON. */
final class BrokerViews {
    private BrokerViews() {}

    static String addresses(BrokerInfo broker) {
        return new TreeMap<>(broker.endpoints())
                .entrySet().stream().map(Object::toString).collect(Collectors.joining(" "));
    }

    private record BrokerJson(
            BrokerId id,
            int number,
            boolean alive,
            boolean leaving,
            Map<String, HostPort> endpoints,
            Optional<String> rack) {}

    /** The keys that every view of a broker starts with, followed by a command's own. */
    static Object json(BrokerInfo broker, Object details) {
        return Json.merge(
                new BrokerJson(
                        broker.id(),
                        broker.number(),
                        broker.alive(),
                        broker.leaving(),
                        new TreeMap<>(broker.endpoints()),
                        broker.rack()),
                details);
    }
}
