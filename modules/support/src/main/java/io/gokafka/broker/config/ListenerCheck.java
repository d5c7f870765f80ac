package io.gokafka.broker.config;

import io.gokafka.api.HostPort;
import io.gokafka.api.config.ConfigException;
import io.gokafka.api.config.ConfigKey;
import io.gokafka.api.config.Settings;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * Checks that no two listeners have the same address. This tells the operator which two settings collide, whereas the operating system
 * would only say that a port is in use. Plugins' listeners are recognized by their keys, which are addresses whose names end with {@code
 * -addr}.
 */
final class ListenerCheck {

    private record Listener(String key, HostPort address) {}

    private ListenerCheck() {}

    static void check(Settings settings, Collection<ConfigKey<?>> known) {
        List<Listener> seen = new ArrayList<>();
        for (ConfigKey<?> key : known) {
            if (isListener(key) && settings.get(key) instanceof HostPort address && address.port() != 0) {
                Listener listener = new Listener(key.name(), address);
                seen.forEach(other -> refuseSame(other, listener));
                seen.add(listener);
            }
        }
    }

    private static boolean isListener(ConfigKey<?> key) {
        return key.name().endsWith("-addr")
                && !key.name().endsWith("-advertised-addr")
                && !key.name().equals(IdentityKeys.JOIN_ADDR.name())
                && !key.defaultText().isBlank();
    }

    private static void refuseSame(Listener one, Listener other) {
        boolean samePort = one.address().port() == other.address().port();
        boolean sameHost = one.address().host().equals(other.address().host())
                || one.address().isWildcard()
                || other.address().isWildcard();
        if (samePort && sameHost && !one.key().equals(other.key())) {
            throw new ConfigException("settings '" + one.key() + "' (" + one.address() + ") and '" + other.key() + "' ("
                    + other.address() + ") conflict; use a different port for each");
        }
    }
}
