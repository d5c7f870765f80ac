package io.gokafka.broker.config;

import io.gokafka.api.config.ConfigException;
import io.gokafka.api.config.Settings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Detects the Apache Kafka data and variables that remain when gokafka's container image replaces Kafka's. Immutable. */
public final class KafkaLeftovers {
    /** Clients and Kubernetes set variables with the same prefix, but none of these settings. */
    private static final Set<String> OF_BROKERS =
            Set.of("listeners", "advertised.listeners", "process.roles", "log.dirs", "authorizer.class.name");

    private final KafkaSettings variables;

    /** Takes the environment of the broker's process. */
    public KafkaLeftovers(Map<String, String> environment) {
        variables = new KafkaSettings(List.of(), environment);
    }

    /**
     * Returns the warnings for the log. Writes no file.
     *
     * @param data the broker's data directory, as an absolute path
     * @param isFirstStart whether the directory has no gokafka data
     * @throws ConfigException if a first start would ignore Kafka's data, or would be unsecured where Kafka was secured
     */
    public List<String> check(Settings settings, Path data, boolean isFirstStart) {
        List<String> problems = new ArrayList<>();
        Stream.iterate(data, Objects::nonNull, Path::getParent)
                .filter(KafkaLeftovers::hasKafkaData)
                .findFirst()
                .ifPresent(folder -> problems.add(aboutData(
                        folder,
                        isFirstStart
                                ? "Set data-dir to a directory outside it"
                                : "Stop the broker and move either Kafka's files or data-dir elsewhere")));
        items("log.dirs")
                .map(Path::of)
                .filter(folder -> !data.startsWith(folder) && hasKafkaData(folder))
                .findFirst()
                .ifPresent(folder ->
                        problems.add(aboutData(folder, "Give gokafka its own volume and remove the Kafka variables")));
        if (!settings.isSet(SecurityKeys.MODE)) {
            askingForSecurity()
                    .ifPresent(
                            variable -> problems.add(
                                    variable.source()
                                            + " enables TLS, authentication or ACLs, but gokafka ignores Kafka variables, so every client has full access. Set up security with 'gokafka secure init', or set GOKAFKA_SECURITY=off to run an unsecured broker"));
        }
        if (isFirstStart && !problems.isEmpty()) {
            throw new ConfigException(String.join(System.lineSeparator(), problems));
        }
        return Stream.concat(problems.stream(), ignoredVariables()).toList();
    }

    static String aboutData(Path folder, String remedy) {
        return folder + " contains Apache Kafka data (meta.properties), which gokafka cannot read. " + remedy
                + ". To copy topics from a running Kafka cluster, use 'gokafka links create'; see docs/guides/moving-from-kafka.md";
    }

    static boolean hasKafkaData(Path folder) {
        Path file = folder.resolve("meta.properties");
        if (!Files.isRegularFile(file)) {
            return false;
        }
        try (Stream<String> lines = Files.lines(file, StandardCharsets.ISO_8859_1)) {
            return lines.anyMatch(line -> line.startsWith("node.id=") || line.startsWith("broker.id="));
        } catch (IOException | UncheckedIOException _) {
            return true; // Kafka's image runs as another user
        }
    }

    private Optional<KafkaSettings.Setting> askingForSecurity() {
        return Stream.concat(
                        Stream.of("listeners", "advertised.listeners")
                                .filter(setting -> items(setting).anyMatch(this::isSecured)),
                        Stream.of("authorizer.class.name"))
                .flatMap(setting -> variables.get(setting).stream())
                .findFirst();
    }

    /** The protocol map often lists all four protocols, so only the entries of actual listeners count. */
    private boolean isSecured(String listener) {
        String name = listener.substring(0, listener.indexOf(':') + 1).toUpperCase(Locale.ROOT);
        String protocol = items("listener.security.protocol.map")
                .map(entry -> entry.toUpperCase(Locale.ROOT))
                .filter(entry -> entry.startsWith(name))
                .map(entry -> entry.substring(name.length()))
                .findFirst()
                .orElse(name);
        return protocol.contains("SASL") || protocol.contains("SSL");
    }

    private Stream<String> ignoredVariables() {
        if (OF_BROKERS.stream().noneMatch(name -> variables.get(name).isPresent())) {
            return Stream.empty();
        }
        return variables.all().stream()
                .flatMap(each -> KafkaNames.advice(each.name(), each.value())
                        .map(advice -> "Kafka variable " + each.source() + " has no effect: " + advice)
                        .stream());
    }

    private Stream<String> items(String setting) {
        return variables.items(setting).stream();
    }
}
