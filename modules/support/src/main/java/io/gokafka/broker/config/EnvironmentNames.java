package io.gokafka.broker.config;

import io.gokafka.api.config.ConfigKey;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Maps settings to environment variables: {@code GOKAFKA_} followed by the key in uppercase, with {@code _} for {@code -} and {@code .},
 * such as {@code GOKAFKA_GRPC_ADDR} for {@code grpc-addr}. The mapping is not reversible, so a variable's key is looked up among the known
 * keys rather than computed from its name.
 */
public final class EnvironmentNames {
    private static final String PREFIX = "GOKAFKA_";

    /** The variables that the launcher reads. */
    private static final Set<String> LAUNCHER = Set.of(
            "GOKAFKA_HOME",
            "GOKAFKA_JVM_OPTS",
            "GOKAFKA_BROKER_JVM_OPTS",
            "GOKAFKA_HEAP",
            "GOKAFKA_MEMORY",
            "GOKAFKA_AOT_TRAIN");

    /**
     * The suffix of a variable that Kubernetes sets in each container for every service, such as {@code GOKAFKA_0_SERVICE_HOST} for
     * gokafka-0.
     */
    private static final String SERVICE_HOST = "_SERVICE_HOST";

    /** The other variables that Kubernetes sets for a service. */
    private static final Pattern OF_SERVICE =
            Pattern.compile("_SERVICE_(HOST|PORT(_\\w+)?)|_PORT(_\\d+_[A-Z]+(_(PROTO|PORT|ADDR))?)?");

    private EnvironmentNames() {}

    /** The variable that sets a key. */
    public static String of(ConfigKey<?> key) {
        return PREFIX + key.name().toUpperCase(Locale.ROOT).replace('-', '_').replace('.', '_');
    }

    /** The variables of an environment that are meant as settings, by name. */
    static Map<String, String> settingsOf(Map<String, String> environment) {
        Map<String, String> settings = withoutServices(environment);
        settings.keySet().removeIf(name -> !name.startsWith(PREFIX) || LAUNCHER.contains(name));
        return settings;
    }

    /** An environment, sorted by name, without the variables in which Kubernetes describes its services. */
    static Map<String, String> withoutServices(Map<String, String> environment) {
        List<String> services = environment.keySet().stream()
                .filter(name -> name.endsWith(SERVICE_HOST))
                .map(name -> name.substring(0, name.length() - SERVICE_HOST.length()))
                .toList();
        Map<String, String> rest = new TreeMap<>(environment);
        rest.keySet().removeIf(name -> services.stream().anyMatch(service -> isOfService(name, service)));
        return rest;
    }

    private static boolean isOfService(String name, String service) {
        return name.startsWith(service)
                && OF_SERVICE.matcher(name.substring(service.length())).matches();
    }
}
