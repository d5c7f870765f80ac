package io.gokafka.cli.command.topics;

import com.beust.jcommander.Parameter;
import com.beust.jcommander.ParametersDelegate;
import io.gokafka.api.request.AlterTopicConfig.Change;
import io.gokafka.api.request.AlterTopicConfig.Operation;
import io.gokafka.api.request.DescribeConfig;
import io.gokafka.api.request.Metadata;
import io.gokafka.api.request.PlannedMove;
import io.gokafka.api.request.RequestException;
import io.gokafka.cli.args.Suggestions;
import io.gokafka.cli.command.shared.ClientCommand;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.command.shared.SettingOptions;
import io.gokafka.cli.error.CliException;
import io.gokafka.cli.error.ErrorReport;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.cli.text.Amounts;
import io.gokafka.client.GokafkaClient;
import io.gokafka.client.OperationTimeoutException;
import io.gokafka.client.Topics;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Changes settings of a topic, how many partitions it has, and its replication factor. */
public final class TopicsAlterCommand extends ClientCommand {
    @ParametersDelegate
    private final SettingOptions settings = new SettingOptions();

    @Parameter(names = "--partitions", order = 3, placeholder = "N", description = "How many partitions, more than now")
    private @Nullable Integer partitions;

    @Parameter(
            names = "--replication-factor",
            order = 4,
            placeholder = "N",
            description = "How many replicas each partition has; the cluster chooses the brokers")
    private @Nullable Integer factor;

    @Parameter(
            names = "--wait",
            order = 5,
            description = "Show the progress until the topic's reassignments have ended")
    private boolean waits;

    @Override
    public ExitCode run(Invocation invocation) throws InterruptedException {
        String name = TopicOptions.name(invocation);
        List<Change> changes = changes();
        if (changes.isEmpty() && partitions == null && factor == null) {
            throw CliException.usage(
                    "there is nothing to change; give --config, --delete-config, --partitions or --replication-factor");
        }
        if (factor != null && factor < 1) {
            throw CliException.usage("--replication-factor is 1 or more, not " + factor);
        }
        List<PlannedMove> moves = new ArrayList<>();
        try (GokafkaClient client = connection.connect(invocation)) {
            checkDeleted(client.topics(), name);
            if (!changes.isEmpty()) {
                client.topics().alterSettings(name, changes);
            }
            if (partitions != null) {
                int total = partitions;
                step(
                        () -> client.topics().addPartitions(name, total),
                        changes.isEmpty() ? "" : "; the settings are changed, the partitions are not");
            }
            if (factor != null) {
                int wanted = factor;
                step(
                        () -> moves.addAll(client.partitions().setReplicationFactor(name, wanted)),
                        changes.isEmpty() && partitions == null
                                ? ""
                                : "; the rest is changed, the replication factor is not");
                if (wanted == 2) {
                    TwoReplicasWarning.print(invocation, client, name, wanted);
                }
            }
            if (waits) {
                MoveWait.untilEnded(
                        client,
                        invocation.terminal(),
                        partition -> partition.topic().equals(name));
                checkFactor(client.topics().describe(name));
            }
        }
        output.showLine(
                invocation.out(),
                "altered topic " + name
                        + (moves.isEmpty() || waits
                                ? ""
                                : "; moving " + Amounts.plural(moves.size(), "partition")
                                        + ", see 'gokafka topics moves'"),
                json -> json.object().field("altered", name).endObject());
        return ExitCode.OK;
    }

    private List<Change> changes() {
        List<Change> changes = settings.changesIfAny();
        for (String key : settings.deleted()) {
            if (changes.stream()
                    .anyMatch(change ->
                            change.operation() == Operation.SET && change.name().equals(key))) {
                throw CliException.usage("'" + key + "' is both set by --config and deleted by --delete-config");
            }
        }
        return changes;
    }

    /** Brokers take back what they do not have without a word, for the tools of others. */
    private void checkDeleted(Topics topics, String name) {
        if (settings.deleted().isEmpty()) {
            return;
        }
        List<String> known =
                topics.settings(name).stream().map(DescribeConfig.Entry::name).toList();
        for (String key : settings.deleted()) {
            if (!known.contains(key)) {
                throw CliException.usage("there is no topic setting '" + key + "'" + Suggestions.didYouMean(key, known)
                        + "; see 'gokafka topics settings " + name + "'");
            }
        }
    }

    private void checkFactor(Metadata.Topic topic) {
        if (factor != null && (topic.replicationFactor() != factor || topic.lowestFactor() > 0)) {
            throw CliException.failed(
                    "moves were given up or changed meanwhile: the replication factor is " + TopicViews.factor(topic));
        }
    }

    /**
     * The changes are made one after the other, so an error must say which changes were already made.
     *
     * @param doneBefore is added to the message of a failure
     */
    private static void step(Runnable change, String doneBefore) {
        try {
            change.run();
        } catch (RequestException | OperationTimeoutException e) {
            if (doneBefore.isEmpty()) {
                throw e;
            }
            ErrorReport report = ErrorReport.of(e);
            throw CliException.of(report.exitCode(), report.message() + doneBefore, e);
        }
    }
}
