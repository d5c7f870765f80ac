package io.gokafka.tck.source;

import io.gokafka.api.HostPort;
import io.gokafka.api.config.ConfigException;
import io.gokafka.api.source.Source;
import io.gokafka.api.source.SourceProvider;
import io.gokafka.api.source.SourceSettings;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The source plugin {@code memory}, for brokers in the JVM of a test. A test lists it in {@code META-INF/services}. */
public final class InMemorySourceProvider implements SourceProvider {
    /** The settings that choose this plugin. */
    public static final SourceSettings SETTINGS = new SourceSettings(Map.of(SourceSettings.PLUGIN, "memory"));

    private static final Map<HostPort, InMemorySource> SOURCES = new ConcurrentHashMap<>();

    /** For {@link java.util.ServiceLoader}. */
    public InMemorySourceProvider() {}

    /** Makes a source reachable at an address, in place of any other source there. No socket is opened. */
    public static void register(HostPort address, InMemorySource source) {
        SOURCES.put(address, source);
    }

    /** Forgets the source at an address. */
    public static void unregister(HostPort address) {
        SOURCES.remove(address);
    }

    @Override
    public String name() {
        return "memory";
    }

    @Override
    public Source open(List<HostPort> addresses, SourceSettings settings) {
        InMemorySource source = SOURCES.get(addresses.getFirst());
        if (source == null) {
            throw new ConfigException("no source in memory is registered at " + addresses.getFirst());
        }
        return source.connect();
    }
}
