package io.gokafka.broker.service;

import io.gokafka.api.config.ConfigException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.TreeMap;

/** Finds the providers of a feature's service: those on the module path or class path, and those in plugin directories. */
public final class FeatureServices {
    /** The providers from plugin directories, by service and class. Guarded by the class's lock, as is {@link #LOADED}. */
    private static final Map<Class<?>, Map<Class<?>, Object>> ADDED = new HashMap<>();

    private static final Set<Class<?>> LOADED = new HashSet<>();

    private FeatureServices() {}

    /**
     * Adds the providers from a plugin directory to the results of {@link #load}. A class that was added before is skipped.
     *
     * @throws ConfigException if the service was already loaded without one of these providers
     */
    public static synchronized <T> void add(Class<T> service, List<T> providers) {
        Map<Class<?>, Object> added = ADDED.computeIfAbsent(service, _ -> new HashMap<>());
        for (T provider : providers) {
            if (LOADED.contains(service) && !added.containsKey(provider.getClass())) {
                throw new ConfigException(
                        "all brokers in a JVM must use the same plugins, because the first one determines the topic settings and metadata record types");
            }
            added.putIfAbsent(provider.getClass(), provider);
        }
    }

    private static synchronized <T> List<T> takeAdded(Class<T> service) {
        LOADED.add(service);
        return ADDED.getOrDefault(service, Map.of()).values().stream()
                .map(service::cast)
                .toList();
    }

    /**
     * A new instance of each declared provider, plus the added providers, sorted by class name.
     *
     * @param declared the loader of a module that {@code uses} the service
     * @throws ServiceConfigurationError if a provider cannot be instantiated
     */
    public static <T> List<T> load(Class<T> service, ServiceLoader<T> declared) {
        Map<String, T> found = new TreeMap<>();
        declared.forEach(provider -> found.put(provider.getClass().getName(), provider));
        takeAdded(service).forEach(provider -> found.put(provider.getClass().getName(), provider));
        return List.copyOf(found.values());
    }
}
