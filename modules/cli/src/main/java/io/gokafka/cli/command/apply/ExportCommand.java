package io.gokafka.cli.command.apply;

import com.beust.jcommander.Parameter;
import com.beust.jcommander.ParametersDelegate;
import io.gokafka.api.record.ScheduledRecords;
import io.gokafka.api.request.DescribePrefixLimits;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.GroupType;
import io.gokafka.api.request.ListGroups;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.security.Acl;
import io.gokafka.broker.admin.ClusterAccess;
import io.gokafka.cli.command.queues.QueueSetup;
import io.gokafka.cli.command.shared.Command;
import io.gokafka.cli.command.shared.ConnectionOptions;
import io.gokafka.cli.command.shared.Declaration;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.command.shared.OutageWarnings;
import io.gokafka.cli.error.CliException;
import io.gokafka.cli.error.ErrorReport;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.cli.manifest.Manifest;
import io.gokafka.cli.manifest.ManifestWriter;
import io.gokafka.cli.manifest.Place;
import io.gokafka.cli.manifest.QueueKeys;
import io.gokafka.client.GokafkaClient;
import io.gokafka.common.text.TerminalText;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

@Declaration(
        summary = "export topics, queues, users, ACLs and quotas as YAML",
        examples = {"gokafka export > cluster.yaml", "gokafka export --only topics,queues"},
        details = """
                The output contains no secrets, and can be passed to [`apply`](#apply). Exits with 1 if there is no
                metadata leader, because the output may then be stale.
                """)
public final class ExportCommand implements Command {
    private static final List<String> PARTS = List.of("topics", "queues", "users", "quotas", "limits");
    private static final Place NO_FILE = new Place("the cluster", 0);

    @Parameter(
            names = "--only",
            order = 1,
            placeholder = "PART[,PART]",
            description = "Sections to export: topics, queues, users (with their ACLs), quotas, limits")
    private @Nullable String only;

    @ParametersDelegate
    private final ConnectionOptions connection = new ConnectionOptions();

    private final List<String> deniedParts = new ArrayList<>();

    @Override
    public ExitCode run(Invocation invocation) {
        invocation.plain().end();
        if (!PARTS.containsAll(parts())) {
            throw CliException.usage("invalid --only '" + only + "'; expected any of " + String.join(", ", PARTS));
        }
        try (GokafkaClient client = connection.connect(invocation);
                OutageWarnings _ = new OutageWarnings(invocation, client)) {
            LiveState live = LiveState.of(client);
            Manifest manifest = new Manifest(
                    Optional.empty(),
                    part("topics", () -> topics(live, invocation.err())),
                    part("queues", () -> queues(live, invocation.err())),
                    part("users", () -> users(live)),
                    part("quotas", () -> quotas(client)),
                    part("limits", () -> limits(client, invocation.err())));
            requireAllParts();
            invocation.out().text(ManifestWriter.write(manifest));
        }
        return ExitCode.OK;
    }

    @Override
    public boolean isForScripts() {
        return true;
    }

    /** A script must not mistake a partial export for the whole cluster. */
    private void requireAllParts() {
        if (!deniedParts.isEmpty()) {
            List<String> allowed =
                    PARTS.stream().filter(part -> !deniedParts.contains(part)).toList();
            throw CliException.failed("cannot export " + String.join(" and ", deniedParts)
                    + " without permissions on the cluster. To export the other sections, run: gokafka export --only "
                    + String.join(",", allowed));
        }
    }

    private List<String> parts() {
        return only == null ? PARTS : List.of(only.split(",", -1));
    }

    private <T> List<T> part(String name, Supplier<List<T>> reader) {
        try {
            return parts().contains(name) ? reader.get() : List.of();
        } catch (RequestException e) {
            if (only == null && e.code() == ErrorCode.CLUSTER_DENIED) {
                deniedParts.add(name);
                return List.of();
            }
            throw CliException.of(
                    ErrorReport.of(e).exitCode(),
                    "cannot export " + name + ": " + e.getMessage() + "; use --only to skip this section",
                    e);
        }
    }

    /**
     * A topic that is waiting for more brokers has the default replication factor, which a cluster of this size would reject if the file
     * specified it.
     */
    private static List<Manifest.Topic> topics(LiveState live, PrintStream err) {
        int brokers = live.client().brokers().list().size();
        return ClusterAccess.each(
                live.topics().values(),
                topic -> new Manifest.Topic(
                        NO_FILE,
                        topic.name(),
                        Optional.of(topic.partitions().size()),
                        Optional.of(topic.replicationFactor()).filter(factor -> factor <= brokers),
                        userSettings(live.settingsOf(topic, hint -> err.println("warning: " + hint))),
                        Map.of()));
    }

    /** Omits a schedule topic's owner, which is whoever applies the file, and its standbys, which the brokers record. */
    private static Map<String, String> userSettings(Map<String, String> settings) {
        Map<String, String> rest = new TreeMap<>(settings);
        rest.remove(ScheduledRecords.OWNER);
        rest.remove(ScheduledRecords.STANDBYS);
        return rest;
    }

    private static List<Manifest.Queue> queues(LiveState live, PrintStream err) {
        List<Manifest.Queue> queues = new ArrayList<>();
        live.client().groups().list().stream()
                .filter(group -> group.type() == GroupType.SHARE)
                .map(ListGroups.Group::name)
                .forEach(name -> {
                    Map<String, String> settings = live.settingsOfGroup(name);
                    List<String> topics = QueueKeys.topicsIn(settings);
                    settings.remove(QueueKeys.TOPICS);
                    if (topics.isEmpty()) {
                        err.println("warning: share group " + TerminalText.printable(name)
                                + " was skipped because it was not set up with 'gokafka queues create'");
                    } else {
                        queues.add(new Manifest.Queue(NO_FILE, name, topics, settings));
                        warnOfDefaults(live, name, settings, err);
                    }
                });
        return queues;
    }

    /** A file cannot express that a queue lacks a setting that every new queue gets. */
    private static void warnOfDefaults(LiveState live, String queue, Map<String, String> own, PrintStream err) {
        new QueueSetup(live.client(), queue).settingsIfNew(own).forEach((name, value) -> {
            if (!own.containsKey(name)) {
                err.println(TerminalText.printable("warning: queue " + queue + " does not set " + name
                        + ", but will get the value " + value + " if 'apply' creates it"));
            }
        });
    }

    private static List<Manifest.User> users(LiveState live) {
        try {
            Map<String, List<Acl>> acls = live.acls();
            Set<String> withPassword = live.usersWithPassword();
            return Stream.concat(acls.keySet().stream(), withPassword.stream())
                    .distinct()
                    .sorted()
                    .map(name -> new Manifest.User(
                            NO_FILE,
                            name,
                            Optional.empty(),
                            withPassword.contains(name),
                            acls.getOrDefault(name, List.of())))
                    .toList();
        } catch (RequestException e) {
            if (e.code() != ErrorCode.SECURITY_DISABLED) {
                throw e;
            }
            return List.of();
        }
    }

    private static List<Manifest.Limits> limits(GokafkaClient client, PrintStream err) {
        List<DescribePrefixLimits.Prefix> prefixes = client.access().prefixLimits();
        prefixes.stream()
                .flatMap(each -> each.violations().stream())
                .forEach(text ->
                        err.println("warning: " + text + "; creating it from this file requires 'apply --force'"));
        return prefixes.stream()
                .map(each -> new Manifest.Limits(NO_FILE, each.prefix(), each.limits()))
                .toList();
    }

    private static List<Manifest.Quota> quotas(GokafkaClient client) {
        return client.access().quotas().entrySet().stream()
                .map(each -> new Manifest.Quota(NO_FILE, each.getKey(), each.getValue()))
                .sorted(Comparator.comparing(quota -> quota.entity().toString()))
                .toList();
    }
}
