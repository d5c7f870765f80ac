package io.gokafka.broker.config;

import io.gokafka.api.HostPort;
import io.gokafka.broker.config.KafkaSettings.Setting;
import io.gokafka.broker.text.Printable;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Kafka's listeners, with the addresses that each one binds and advertises. Immutable. */
final class KafkaListeners {

    private static final Pattern ENTRY = Pattern.compile("([\\w-]{1,32})://(.*:\\d+)");
    private static final String ALL_ADDRESSES = "0.0.0.0";
    private static final String PLAINTEXT = "PLAINTEXT";

    /** @param name in upper case, as Kafka compares it */
    record Listener(String name, HostPort address, HostPort advertised) {}

    private final List<Listener> forClients = new ArrayList<>();
    private final List<Listener> forControllers = new ArrayList<>();
    private final boolean isDefault;

    /**
     * Reads the listeners. As in Kafka's image, the listeners follow the advertised ones if only those are set.
     *
     * @throws io.gokafka.api.config.ConfigException if one is malformed, or uses a protocol other than PLAINTEXT
     */
    KafkaListeners(KafkaSettings kafka, String hostName) {
        Map<String, HostPort> advertised = parse(kafka, "advertised.listeners");
        Map<String, HostPort> bound = parse(kafka, "listeners");
        Optional<Setting> source = kafka.get("listeners").or(() -> kafka.get("advertised.listeners"));
        isDefault = source.isEmpty();
        if (bound.isEmpty()) {
            advertised.forEach((name, address) -> bound.put(name, new HostPort(ALL_ADDRESSES, address.port())));
        }
        if (isDefault) {
            bound.put(PLAINTEXT, new HostPort(ALL_ADDRESSES, 9092));
        }
        List<String> controllers = kafka.items("controller.listener.names").stream()
                .map(name -> name.toUpperCase(Locale.ROOT))
                .toList();
        for (String name : advertised.keySet()) {
            if (!bound.containsKey(name)) {
                throw kafka.get("advertised.listeners")
                        .orElseThrow()
                        .rejected("contains " + name
                                + ", which is not a configured listener: add it to the listeners, or correct the name");
            }
        }
        bound.forEach((name, address) -> {
            boolean isController = controllers.contains(name);
            checkPlaintext(kafka, name, isController, source);
            HostPort told = advertised.getOrDefault(name, address);
            (isController ? forControllers : forClients)
                    .add(new Listener(
                            name,
                            address.isWildcard() ? new HostPort(ALL_ADDRESSES, address.port()) : address,
                            told.isWildcard() ? new HostPort(hostName, told.port()) : told));
        });
        if (forClients.isEmpty()) {
            throw source.or(() -> kafka.get("controller.listener.names"))
                    .orElseThrow()
                    .rejected("leaves no client listener: add one, such as PLAINTEXT://:9092");
        }
        moveInterBrokerListenerFirst(kafka);
    }

    private static Map<String, HostPort> parse(KafkaSettings kafka, String setting) {
        Map<String, HostPort> addresses = new LinkedHashMap<>();
        for (String item : kafka.items(setting)) {
            Setting source = kafka.get(setting).orElseThrow();
            Matcher parts = ENTRY.matcher(item);
            if (!parts.matches()) {
                throw source.rejected("has the invalid entry '" + Printable.text(item) + "': use NAME://HOST:PORT");
            }
            String name = parts.group(1).toUpperCase(Locale.ROOT);
            String address = parts.group(2);
            if (addresses.put(name, address(address.startsWith(":") ? ALL_ADDRESSES + address : address, source))
                    != null) {
                throw source.rejected("has two listeners named " + name + ": listener names must be unique");
            }
        }
        return addresses;
    }

    static HostPort address(String text, Setting source) {
        try {
            return HostPort.parse(text);
        } catch (IllegalArgumentException e) {
            throw source.rejected("has an invalid address: " + Printable.text(String.valueOf(e.getMessage())));
        }
    }

    /** The map often lists all four protocols, so only the entries of actual listeners count. A missing entry is never taken for PLAINTEXT. */
    private static void checkPlaintext(
            KafkaSettings kafka, String name, boolean isController, Optional<Setting> source) {
        List<String> protocols = kafka.items("listener.security.protocol.map").stream()
                .map(entry -> entry.toUpperCase(Locale.ROOT).split("\\s*:\\s*", 2))
                .filter(entry -> entry.length == 2 && entry[0].equals(name))
                .map(entry -> entry[1])
                .toList();
        for (String protocol : protocols) {
            if (!protocol.equals(PLAINTEXT)) {
                throw kafka.get("listener.security.protocol.map")
                        .orElseThrow()
                        .rejected("maps listener " + name + " to protocol " + Printable.text(protocol) + ". "
                                + KafkaTranslation.NO_SECURITY);
            }
        }
        if (!protocols.isEmpty() || name.equals(PLAINTEXT)) {
            return;
        }
        if (name.contains("SSL") || name.contains("SASL")) {
            throw source.orElseThrow().rejected("defines listener " + name + ". " + KafkaTranslation.NO_SECURITY);
        }
        if (!isController) {
            throw source.orElseThrow()
                    .rejected("defines listener " + name + ", whose protocol is unknown: add " + name
                            + ":PLAINTEXT to KAFKA_LISTENER_SECURITY_PROTOCOL_MAP");
        }
    }

    private void moveInterBrokerListenerFirst(KafkaSettings kafka) {
        Optional<Setting> named = kafka.get("inter.broker.listener.name");
        String name = named.map(Setting::value).orElse(PLAINTEXT).toUpperCase(Locale.ROOT);
        forClients.sort(Comparator.comparing(listener -> !listener.name().equals(name)));
        if (named.isPresent() && !forClients.getFirst().name().equals(name)) {
            throw named.get().rejected("does not refer to a client listener: add that listener, or correct the name");
        }
    }

    /** Whether the configuration says nothing about listeners. */
    boolean isDefault() {
        return isDefault;
    }

    /** At least one. The inter-broker listener comes first. */
    List<Listener> forClients() {
        return List.copyOf(forClients);
    }

    Optional<Listener> forControllers() {
        return forControllers.stream().findFirst();
    }

    /** The first port from {@code wanted} upward that no listener uses. */
    int unusedPort(int wanted) {
        return IntStream.iterate(wanted, port -> port + 1)
                .filter(port -> Stream.concat(forClients.stream(), forControllers.stream())
                        .noneMatch(listener -> listener.address().port() == port))
                .findFirst()
                .orElseThrow();
    }
}
