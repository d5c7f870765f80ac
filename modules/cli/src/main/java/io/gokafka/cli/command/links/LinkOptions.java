package io.gokafka.cli.command.links;

import com.beust.jcommander.Parameter;
import io.gokafka.api.HostPort;
import io.gokafka.api.config.Quantities;
import io.gokafka.api.request.LinkScope;
import io.gokafka.api.request.SourceContact;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.error.CliException;
import io.gokafka.client.SourceConfigFile;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The flags that say where a link reads, and what it copies. */
final class LinkOptions {
    /** A broker reads the source before it answers. A silent source takes up to twice its {@code request.timeout.ms}. */
    static final Duration TIMEOUT = Duration.ofMinutes(2);

    @Parameter(
            names = "--from",
            order = 1,
            placeholder = "HOST:PORT",
            description = "Kafka ports of the source, separated by commas")
    private @Nullable String from;

    @Parameter(
            names = "--source-config",
            order = 2,
            placeholder = "FILE",
            description = "Properties of a Kafka client, for TLS and SASL at the source")
    private @Nullable Path config;

    @Parameter(
            names = "--topics",
            order = 3,
            placeholder = "PATTERNS",
            description = "Topics to copy, as 'orders*,users' (default: all)")
    private @Nullable String topics;

    @Parameter(names = "--exclude", order = 4, placeholder = "PATTERNS", description = "Topics to leave out")
    private @Nullable String excluded;

    @Parameter(
            names = "--groups",
            order = 5,
            placeholder = "PATTERNS",
            description = "Groups and queues that are copied; '' for none (default: all)")
    private @Nullable String groups;

    @Parameter(names = "--acls", order = 6, description = "Copy the source's ACLs too")
    private boolean acls;

    @Parameter(names = "--quotas", order = 7, description = "Copy the source's quotas too")
    private boolean quotas;

    @Parameter(
            names = "--replication-factor",
            order = 8,
            placeholder = "N",
            description = "Of new copies (default: the cluster's default-replication-factor)")
    private @Nullable Integer factor;

    @Parameter(
            names = "--registry",
            order = 10,
            placeholder = "URL",
            description = "The schema registry beside the source; not needed when the source is a gokafka")
    private @Nullable String registry;

    @Parameter(
            names = "--registry-config",
            order = 11,
            placeholder = "FILE",
            description = "Properties of that registry's clients, for its login and TLS")
    private @Nullable Path registryConfig;

    @Parameter(names = "--no-schemas", order = 12, description = "Leave the source's schemas out")
    private boolean noSchemas;

    @Parameter(names = "--schemas", order = 13, description = "Copy the source's schemas (the default of a new link)")
    private boolean schemas;

    @Parameter(
            names = "--overwrite",
            order = 14,
            description = "Replace the ACLs, quotas and settings that were made here, as a standby needs")
    private boolean overwrite;

    SourceContact requiredSource() {
        return source().filter(_ -> from != null)
                .orElseThrow(() -> CliException.usage("name the source: --from HOST:PORT"));
    }

    Optional<SourceContact> source() {
        if (from == null) {
            if (config != null) {
                throw CliException.usage("--source-config needs --from HOST:PORT");
            }
            return Optional.of(new SourceContact(List.of(), registrySettings())).filter(_ -> registry != null);
        }
        List<HostPort> addresses;
        try {
            addresses = list(from).stream().map(HostPort::parse).toList();
        } catch (IllegalArgumentException e) {
            throw CliException.usage("--from: " + e.getMessage());
        }
        Map<String, String> settings = registrySettings();
        settings.putAll(
                config == null ? Map.of() : SourceConfigFile.read(config).values());
        return Optional.of(new SourceContact(addresses, settings));
    }

    private Map<String, String> registrySettings() {
        if (registry == null && registryConfig != null) {
            throw CliException.usage("--registry-config needs --registry URL");
        }
        if (registry != null && !registry.isEmpty() && noSchemas) {
            throw CliException.usage("--registry and --no-schemas exclude each other");
        }
        Map<String, String> settings =
                new HashMap<>(registryConfig == null ? Map.of() : SourceConfigFile.readRegistry(registryConfig));
        if (registry != null) {
            settings.put(SourceContact.REGISTRY_URL, registry);
        }
        return settings;
    }

    boolean changesScope() {
        return topics != null
                || excluded != null
                || groups != null
                || acls
                || quotas
                || factor != null
                || noSchemas
                || schemas
                || overwrite;
    }

    /** What the flags say, and otherwise what {@code base} says. */
    LinkScope scope(LinkScope base) {
        if (schemas && noSchemas) {
            throw CliException.usage("--schemas and --no-schemas exclude each other");
        }
        return new LinkScope(
                topics == null ? base.topics() : list(topics),
                excluded == null ? base.excludedTopics() : list(excluded),
                groups == null ? base.groups() : list(groups),
                acls || base.copiesAcls(),
                quotas || base.copiesQuotas(),
                factor == null ? base.replicationFactor() : factor,
                noSchemas || (base.skipsSchemas() && !schemas),
                overwrite || base.overwrites());
    }

    static List<String> list(String text) {
        return Stream.of(text.split(",", -1))
                .map(String::strip)
                .filter(item -> !item.isEmpty())
                .toList();
    }

    /** The names that some patterns match, separated by commas. */
    static Predicate<String> matching(String patterns) {
        return Pattern.compile(list(patterns).stream()
                        .map(pattern -> Pattern.quote(pattern).replace("*", "\\E.*\\Q"))
                        .collect(Collectors.joining("|")))
                .asMatchPredicate();
    }

    /** In bytes a second; 0 for no limit. People mean "stop" by 0 as often as "no limit", so 0 is refused. */
    static long rate(String text) {
        if (text.equals("unlimited")) {
            return 0;
        }
        long bytes;
        try {
            bytes = Quantities.bytes(text.replaceFirst("/s$", ""));
        } catch (IllegalArgumentException | ArithmeticException e) {
            throw CliException.usage("--rate: " + e.getMessage() + "; 'unlimited' is allowed too");
        }
        if (bytes < 1) {
            throw CliException.usage(
                    "--rate is 1 byte a second or more, or 'unlimited'; 'gokafka links pause' stops a link");
        }
        return bytes;
    }

    /** The value of {@code --deadline}. */
    static Duration deadline(String text) {
        try {
            return Quantities.duration(text);
        } catch (IllegalArgumentException | ArithmeticException e) {
            throw CliException.usage("--deadline: " + e.getMessage());
        }
    }

    static String name(Invocation invocation) {
        String name = invocation.plain().required("the link's name");
        invocation.plain().end();
        return name;
    }
}
