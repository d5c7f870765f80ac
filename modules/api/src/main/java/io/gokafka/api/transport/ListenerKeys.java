package io.gokafka.api.transport;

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

/**
 * The two settings for a transport's {@linkplain Transport#namedListeners named listeners}: {@code NAME-listeners} and
 * {@code NAME-advertised-listeners}. They use the syntax of Apache Kafka's {@code listeners}. Immutable.
 */
public final class ListenerKeys {
    private static final int MAX_LISTENERS = 16;
    private static final Pattern ENTRY = Pattern.compile("([A-Za-z0-9_-]{1,32})://(.*)");

    private static final String ALLOWED =
            "comma-separated list of up to " + MAX_LISTENERS + " name://host:port entries";

    /**
     * A listener defined in the settings.
     *
     * @param name in lowercase
     * @param address where to listen
     * @param advertised the address advertised to clients, if set
     */
    public record Listener(String name, HostPort address, Optional<HostPort> advertised) {}

    private final ConfigKey<Map<String, HostPort>> addresses;
    private final ConfigKey<Map<String, HostPort>> advertised;

    /**
     * Creates the keys.
     *
     * @param transport the name of the transport
     * @param purpose the description of {@code NAME-listeners} in the reference documentation
     */
    public ListenerKeys(String transport, String purpose) {
        addresses = new ConfigKey<>(transport + "-listeners", "", ALLOWED, purpose, ListenerKeys::parse);
        advertised = new ConfigKey<>(
                transport + "-advertised-listeners",
                "",
                ALLOWED,
                "Advertised addresses for " + addresses.name()
                        + ", matched by listener name. Defaults to the listener's own address; required if that is a wildcard such as 0.0.0.0.",
                ListenerKeys::parse);
    }

    /** The key of the addresses to listen on, by name. */
    public ConfigKey<Map<String, HostPort>> addresses() {
        return addresses;
    }

    /** The key of the advertised addresses, by name. */
    public ConfigKey<Map<String, HostPort>> advertised() {
        return advertised;
    }

    /**
     * The listeners, in the order of the setting.
     *
     * @throws ConfigException when an advertised address is a wildcard, or has no listener
     */
    public List<Listener> read(Settings settings) {
        Map<String, HostPort> listening = settings.get(addresses);
        Map<String, HostPort> advertisedAddresses = settings.get(advertised);
        advertisedAddresses.forEach((name, address) -> checkAdvertised(name, address, listening.keySet()));
        return listening.entrySet().stream()
                .map(each -> new Listener(
                        each.getKey(), each.getValue(), Optional.ofNullable(advertisedAddresses.get(each.getKey()))))
                .toList();
    }

    private void checkAdvertised(String name, HostPort address, Set<String> listeners) {
        String setting = "setting '" + advertised.name() + "' contains " + name + "://" + address;
        if (!listeners.contains(name)) {
            throw new ConfigException(setting + ", but '" + addresses.name() + "' has no listener named '" + name
                    + "': add it there, or correct the name");
        }
        if (address.isWildcard()) {
            throw new ConfigException(setting + ", which clients cannot connect to: specify a host they can reach");
        }
    }

    private static Map<String, HostPort> parse(String text) {
        Map<String, HostPort> listeners = new LinkedHashMap<>();
        for (String entry : text.split(",")) {
            if (!entry.isBlank()) {
                add(entry.strip(), listeners);
            }
        }
        if (listeners.size() > MAX_LISTENERS) {
            throw new IllegalArgumentException("too many listeners (" + listeners.size() + ")");
        }
        return listeners;
    }

    private static void add(String entry, Map<String, HostPort> listeners) {
        Matcher parts = ENTRY.matcher(entry);
        if (!parts.matches()) {
            throw new IllegalArgumentException("'" + entry
                    + "' must start with a name of up to 32 letters, digits, - and _, such as outside://0.0.0.0:39092");
        }
        String name = parts.group(1).toLowerCase(Locale.ROOT);

        String address = parts.group(2).matches(":\\d+") ? "0.0.0.0" + parts.group(2) : parts.group(2); // as in Kafka
        if (listeners.put(name, HostPort.parse(address)) != null) {
            throw new IllegalArgumentException("listener name '" + name + "' is used twice");
        }
    }
}
