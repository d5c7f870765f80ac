package io.gokafka.cli.command.brokers;

import io.gokafka.api.BrokerInfo;
import io.gokafka.cli.text.JsonWriter;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** A broker as text and JSON. */
final class BrokerViews {
    private BrokerViews() {}

    static String addresses(BrokerInfo broker) {
        return new TreeMap<>(broker.endpoints())
                .entrySet().stream().map(Object::toString).collect(Collectors.joining(" "));
    }

    /** The fields of a broker, within an object that the caller ends. */
    static void fields(JsonWriter json, BrokerInfo broker) {
        json.field("id", broker.id().value())
                .field("number", broker.number())
                .name("alive")
                .value(broker.alive())
                .name("leaving")
                .value(broker.leaving())
                .name("endpoints")
                .object();
        new TreeMap<>(broker.endpoints()).forEach((name, address) -> json.field(name, address.toString()));
        json.endObject();
        broker.rack().ifPresent(rack -> json.field("rack", rack));
    }
}
