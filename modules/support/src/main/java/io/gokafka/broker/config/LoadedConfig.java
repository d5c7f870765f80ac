package io.gokafka.broker.config;

import io.gokafka.api.config.ConfigException;
import io.gokafka.api.config.ConfigKey;
import io.gokafka.api.config.Quantities;
import io.gokafka.api.config.Settings;
import io.gokafka.api.config.ValueMistakes;
import io.gokafka.common.file.PortableFiles;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * The values from all sources, each with its origin. A broker reads them in two steps, because its plugins declare their own keys: {@link
 * #settings} is enough to choose the plugins, and {@link #resolve} checks everything once their keys are known. Immutable.
 */
public final class LoadedConfig {
    /** The prefix of the system properties by which the launcher lowers defaults under a memory limit. */
    private static final String FITTED_DEFAULT = "gokafka.default.";

    private final Map<String, Entry> file;
    private final Map<String, String> environment;
    private final Map<String, Entry> command;

    /**
     * A value and where it came from.
     *
     * @param origin a human-readable description, such as {@code line 3 of gokafka.properties}
     */
    record Entry(String value, String origin) {}

    /** Takes the file's and the command line's entries by key, and the environment by variable name. */
    LoadedConfig(Map<String, Entry> file, Map<String, String> environment, Map<String, Entry> command) {
        this.file = new LinkedHashMap<>(file); // messages follow the order of the lines
        this.environment = Map.copyOf(environment);
        this.command = Map.copyOf(command);
    }

    /** A copy with additional defaults, which every source overrides. */
    LoadedConfig withDefaults(Map<String, Entry> defaults) {
        Map<String, Entry> lowest = new LinkedHashMap<>(defaults);
        lowest.putAll(file);
        return new LoadedConfig(lowest, environment, command);
    }

    /** The unvalidated settings. From the environment, they include only {@link BrokerKeys}, since plugin keys are not known yet. */
    public Settings settings() {
        return settings(merged(BrokerKeys.all()));
    }

    /** Like {@link #settings()}, but including these keys too, for a plugin that is used without a broker. */
    public Settings settings(Collection<ConfigKey<?>> pluginKeys) {
        List<ConfigKey<?>> known = new ArrayList<>(BrokerKeys.all());
        known.addAll(pluginKeys);
        return settings(merged(known));
    }

    /**
     * Checks that each key is known and each value is valid, whatever its source.
     *
     * @param known all keys: {@link BrokerKeys#all}, those of the broker's other parts, and those of the chosen plugins
     * @throws ConfigException that lists every unknown key and invalid value, with its origin
     */
    public Settings resolve(Collection<ConfigKey<?>> known) {
        Map<String, Entry> entries = merged(known);
        List<String> problems = new ArrayList<>(unknownKeys(entries, known));
        problems.addAll(unknownVariables(known));
        if (!problems.isEmpty()) {
            problems.add(UnknownKeys.WHERE);
        }
        problems.addAll(badValues(entries, known));
        if (!problems.isEmpty()) {
            throw new ConfigException(String.join(System.lineSeparator(), problems));
        }
        Settings settings = settings(entries);
        ListenerCheck.check(settings, known);
        DurabilityCheck.check(settings, known, PortableFiles.canSyncDirectories());
        entries.forEach((key, entry) -> warn(key, entry, ValueMistakes.advice(entry.value())));
        for (ConfigKey<?> key : known) {
            Entry entry = entries.get(key.name());
            if (entry != null) {
                warn(
                        key.name(),
                        entry,
                        Quantities.ambiguity(entry.value())
                                .filter(_ -> key.equals(RetentionKeys.RETENTION_TIME)
                                        || settings.get(key) instanceof Duration)
                                .map(advice -> advice + ". Assuming minutes"));
            }
        }
        return settings;
    }

    /** Throws {@link ConfigException} with the origin of each invalid value of these keys. */
    void checkValues(Collection<ConfigKey<?>> keys) {
        List<String> problems = badValues(merged(keys), keys);
        if (!problems.isEmpty()) {
            throw new ConfigException(String.join(System.lineSeparator(), problems));
        }
    }

    private static List<String> badValues(Map<String, Entry> entries, Collection<ConfigKey<?>> keys) {
        return keys.stream()
                .flatMap(key ->
                        Optional.ofNullable(entries.get(key.name())).flatMap(entry -> problem(key, entry)).stream())
                .toList();
    }

    /** Such a value is valid and is left unchanged, because a data-dir with quotes may hold data from an earlier run. */
    private static void warn(String key, Entry entry, Optional<String> slip) {
        slip.ifPresent(advice -> System.getLogger(LoadedConfig.class.getName())
                .log(
                        System.Logger.Level.WARNING,
                        "Setting ''{0}'' ({1}) may not do what you intended: {2}",
                        key,
                        entry.origin(),
                        advice));
    }

    /** Whether any source sets a key that begins with a prefix, such as {@code object-store.s3.}. */
    public boolean hasKeyUnder(String prefix) {
        String variable = variableOf(prefix);
        return merged(List.of()).keySet().stream().anyMatch(key -> key.startsWith(prefix))
                || environment.keySet().stream().anyMatch(name -> name.startsWith(variable));
    }

    private static String variableOf(String name) {
        return EnvironmentNames.of(ConfigKey.text(name, "", ""));
    }

    /** A human-readable origin of a key's value; empty if it has its default. */
    public Optional<String> origin(ConfigKey<?> key) {
        return Optional.ofNullable(merged(List.of(key)).get(key.name())).map(Entry::origin);
    }

    private Map<String, Entry> merged(Collection<ConfigKey<?>> known) {
        Map<String, Entry> entries = new LinkedHashMap<>(file);
        for (ConfigKey<?> key : known) {
            String variable = EnvironmentNames.of(key);
            String value = environment.get(variable);
            if (value != null) {
                entries.put(key.name(), new Entry(value, "environment variable " + variable));
            }
        }
        entries.putAll(command);
        for (ConfigKey<?> key : known) {
            String fitted = System.getProperty(FITTED_DEFAULT + key.name());
            if (fitted != null) {
                entries.putIfAbsent(key.name(), new Entry(fitted, "default for this memory limit"));
            }
        }
        return entries;
    }

    private static List<String> unknownKeys(Map<String, Entry> entries, Collection<ConfigKey<?>> known) {
        List<String> names = known.stream().map(ConfigKey::name).toList();
        return entries.entrySet().stream()
                .filter(entry -> !names.contains(entry.getKey()))
                .map(entry -> UnknownKeys.ofKafka(entry.getKey(), entry.getKey(), entry.getValue())
                        .or(() -> RemovedSettings.message(
                                entry.getKey(), entry.getValue().origin(), UnaryOperator.identity(), names))
                        .orElseGet(() -> UnknownKeys.message(
                                "setting", entry.getKey(), entry.getValue().origin(), names)))
                .toList();
    }

    private List<String> unknownVariables(Collection<ConfigKey<?>> known) {
        List<String> variables = known.stream().map(EnvironmentNames::of).toList();
        String origin = "environment variable";
        return environment.keySet().stream()
                .filter(name -> !variables.contains(name))
                .sorted()
                .map(name -> UnknownKeys.ofKafka(
                                name,
                                KafkaNames.ofVariable(name),
                                new Entry(environment.getOrDefault(name, ""), origin))
                        .or(() -> RemovedSettings.message(name, origin, LoadedConfig::variableOf, variables))
                        .orElseGet(() -> UnknownKeys.message("setting", name, origin, variables)))
                .toList();
    }

    private static Optional<String> problem(ConfigKey<?> key, Entry entry) {
        if (isUnset(key, entry.value())) {
            return Optional.empty();
        }
        try {
            settings(Map.of(key.name(), entry)).get(key);
            return Optional.empty();
        } catch (ConfigException e) {
            return Optional.of(e.getMessage() + " (" + entry.origin() + ")");
        }
    }

    private static Settings settings(Map<String, Entry> entries) {
        Map<String, String> values = new LinkedHashMap<>();
        entries.forEach((key, entry) -> values.put(key, entry.value()));
        return new Settings(values);
    }

    /** An empty value of a key without a default means that it is not set. */
    static boolean isUnset(ConfigKey<?> key, String value) {
        return value.isBlank() && key.defaultText().isBlank();
    }
}
