package io.gokafka.transport.kafka.server;

import io.gokafka.api.HostPort;
import io.gokafka.api.config.ConfigException;
import io.gokafka.api.config.ConfigKey;
import io.gokafka.api.config.Settings;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The settings of the listeners beside {@code kafka-addr}. They are written as Apache Kafka's {@code listeners}. */
final class NamedListeners {
    private static final int MOST = 16;
    private static final Pattern ENTRY = Pattern.compile("([A-Za-z0-9_-]{1,32})://(.*)");

    private static final String ALLOWED = "up to " + MOST + " of name://host:port, separated by commas";

    static final ConfigKey<Map<String, HostPort>> ADDRESSES = new ConfigKey<>(
            "kafka-listeners",
            "",
            ALLOWED,
            "More listeners, for clients in other networks, such as outside://0.0.0.0:39092. A client gets"
                    + " the addresses of the listener that it has connected to, so all brokers need the same names.",
            NamedListeners::parse);

    static final ConfigKey<Map<String, HostPort>> ADVERTISED = new ConfigKey<>(
            "kafka-advertised-listeners",
            "",
            ALLOWED,
            "The advertised addresses of kafka-listeners, by name. Default: the listener's address. Required"
                    + " for a listener on a wildcard such as 0.0.0.0.",
            NamedListeners::parse);

    private NamedListeners() {}

    /** The listeners, in the order of the setting. */
    static List<Listener> of(Settings settings) {
        Map<String, HostPort> addresses = settings.get(ADDRESSES);
        Map<String, HostPort> advertised = settings.get(ADVERTISED);
        advertised.forEach((name, address) -> checkAdvertised(name, address, addresses.keySet()));
        return addresses.entrySet().stream()
                .map(each -> new Listener(
                        Optional.of(each.getKey()),
                        each.getValue(),
                        true,
                        Optional.ofNullable(advertised.get(each.getKey()))))
                .toList();
    }

    private static void checkAdvertised(String name, HostPort address, Set<String> listeners) {
        String setting = "setting '" + ADVERTISED.name() + "' has " + name + "://" + address;
        if (!listeners.contains(name)) {
            throw new ConfigException(setting + ", but '" + ADDRESSES.name() + "' has no listener '" + name
                    + "': add it there, or correct the name");
        }
        if (address.isWildcard()) {
            throw new ConfigException(setting + ", which no client can connect to: name a host that clients reach");
        }
    }

    private static Map<String, HostPort> parse(String text) {
        Map<String, HostPort> listeners = new LinkedHashMap<>();
        for (String entry : text.split(",")) {
            if (!entry.isBlank()) {
                add(entry.strip(), listeners);
            }
        }
        if (listeners.size() > MOST) {
            throw new IllegalArgumentException("these are " + listeners.size() + " listeners");
        }
        return listeners;
    }

    private static void add(String entry, Map<String, HostPort> listeners) {
        Matcher parts = ENTRY.matcher(entry);
        if (!parts.matches()) {
            throw new IllegalArgumentException(
                    "'" + entry
                            + "' does not begin with a name of up to 32 letters, digits, - and _, as in outside://0.0.0.0:39092");
        }
        String name = parts.group(1).toLowerCase(Locale.ROOT);

        String address = parts.group(2).matches(":\\d+") ? "0.0.0.0" + parts.group(2) : parts.group(2); // as in Kafka
        if (listeners.put(name, HostPort.parse(address)) != null) {
            throw new IllegalArgumentException("the name '" + name + "' is there twice");
        }
    }
}
