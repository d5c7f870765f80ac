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

/** The flags for a link's source and for what it copies. */
final class LinkOptions {
    /** The broker queries the source before responding, and an unresponsive source takes up to twice its {@code request.timeout.ms}. */
    static final Duration TIMEOUT = Duration.ofMinutes(2);

    @Parameter(
            names = "--from",
            order = 1,
            placeholder = "HOST:PORT",
            description = "Comma-separated Kafka addresses of the source cluster")
    private @Nullable String from;

    @Parameter(
            names = "--source-config",
            order = 2,
            placeholder = "FILE",
            description = "Kafka client properties file with the source's TLS and SASL settings")
    private @Nullable Path config;

    @Parameter(
            names = "--topics",
            order = 3,
            placeholder = "PATTERNS",
            description = "Topics to copy, such as 'orders*,users' (default: all)")
    private @Nullable String topics;

    @Parameter(names = "--exclude", order = 4, placeholder = "PATTERNS", description = "Topics to skip")
    private @Nullable String excluded;

    @Parameter(
            names = "--groups",
            order = 5,
            placeholder = "PATTERNS",
            description = "Groups and queues to copy, or '' for none (default: all)")
    private @Nullable String groups;

    @Parameter(names = "--acls", order = 6, description = "Also copy the source's ACLs")
    private boolean acls;

    @Parameter(names = "--quotas", order = 7, description = "Also copy the source's quotas")
    private boolean quotas;

    @Parameter(
            names = "--replication-factor",
            order = 8,
            placeholder = "N",
            description = "Replication factor of new mirror topics (default: the cluster's default-replication-factor)")
    private @Nullable Integer factor;

    @Parameter(
            names = "--registry",
            order = 10,
            placeholder = "URL",
            description = "URL of the source's schema registry; not needed for a gokafka source")
    private @Nullable String registry;

    @Parameter(
            names = "--registry-config",
            order = 11,
            placeholder = "FILE",
            description = "Client properties file with that registry's authentication and TLS settings")
    private @Nullable Path registryConfig;

    @Parameter(names = "--no-schemas", order = 12, description = "Do not copy the source's schemas")
    private boolean noSchemas;

    @Parameter(names = "--schemas", order = 13, description = "Copy the source's schemas (default for new links)")
    private boolean schemas;

    @Parameter(
            names = "--overwrite",
            order = 14,
            description = "Overwrite local ACLs, quotas and settings, as required for a standby")
    private boolean overwrite;

    SourceContact requiredSource() {
        return source().filter(_ -> from != null)
                .orElseThrow(() -> CliException.usage("specify the source cluster with --from HOST:PORT"));
    }

    Optional<SourceContact> source() {
        if (from == null) {
            if (config != null) {
                throw CliException.usage("--source-config requires --from HOST:PORT");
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
            throw CliException.usage("--registry-config requires --registry URL");
        }
        if (registry != null && !registry.isEmpty() && noSchemas) {
            throw CliException.usage("--registry and --no-schemas are mutually exclusive");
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

    /** Overrides {@code base} with the flags. */
    LinkScope scope(LinkScope base) {
        if (schemas && noSchemas) {
            throw CliException.usage("--schemas and --no-schemas are mutually exclusive");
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

    /** Matches names against comma-separated patterns. */
    static Predicate<String> matching(String patterns) {
        return Pattern.compile(list(patterns).stream()
                        .map(pattern -> Pattern.quote(pattern).replace("*", "\\E.*\\Q"))
                        .collect(Collectors.joining("|")))
                .asMatchPredicate();
    }

    /** Returns bytes per second, or 0 for no limit. Rejects a typed 0, which people use for "stop" as often as for "no limit". */
    static long rate(String text) {
        if (text.equals("unlimited")) {
            return 0;
        }
        long bytes;
        try {
            bytes = Quantities.bytes(text.replaceFirst("/s$", ""));
        } catch (IllegalArgumentException | ArithmeticException e) {
            throw CliException.usage("--rate: " + e.getMessage() + "; 'unlimited' is also accepted");
        }
        if (bytes < 1) {
            throw CliException.usage(
                    "--rate must be at least 1 byte per second, or 'unlimited'; to stop a link, use 'gokafka links pause'");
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
        String name = invocation.plain().required("the link name");
        invocation.plain().end();
        return name;
    }
}
