package io.gokafka.broker.config;

import io.gokafka.api.HostPort;
import io.gokafka.api.config.ConfigException;
import io.gokafka.api.config.ConfigKey;
import io.gokafka.api.config.Settings;
import io.gokafka.api.consensus.Durability;
import java.util.Collection;
import java.util.stream.Stream;

/** Keeps a broker that cannot deliver {@code durability=sync} from serving other machines as if it could. */
final class DurabilityCheck {
    private DurabilityCheck() {}

    /** Rejects listeners beyond loopback on a system that cannot fsync directories, unless the user has chosen {@code durability=os}. */
    static void check(Settings settings, Collection<ConfigKey<?>> known, boolean canSyncDirectories) {
        if (canSyncDirectories || settings.get(LogKeys.DURABILITY) == Durability.OS) {
            return;
        }
        for (ConfigKey<?> key : known) {
            if (listenAddresses(key, settings).anyMatch(address -> !address.isLoopback())) {
                throw new ConfigException(
                        "setting '" + key.name() + "' opens this broker to other machines, but it cannot fsync"
                                + " directories on Windows, so a power failure could lose acknowledged records;"
                                + " bind to 127.0.0.1, run the broker on Linux, or accept that risk with durability=os");
            }
        }
    }

    /** Listeners are recognized by their keys: {@code *-addr} holds an address, and {@code *-listeners} a list of {@code name://address}. */
    private static Stream<HostPort> listenAddresses(ConfigKey<?> key, Settings settings) {
        String name = key.name();
        boolean isListener = (name.endsWith("-addr") || name.endsWith("-listeners"))
                && !name.contains("-advertised-")
                && !name.equals(IdentityKeys.JOIN_ADDR.name());
        if (!isListener) {
            return Stream.empty();
        }
        return Stream.of(settings.values().getOrDefault(name, key.defaultText()).split(",", -1))
                .map(item -> item.replaceFirst(".*://", "").strip())
                .filter(address -> address.contains(":"))
                .map(HostPort::parse);
    }
}
