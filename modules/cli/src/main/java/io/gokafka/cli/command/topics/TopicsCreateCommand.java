package io.gokafka.cli.command.topics;

import com.beust.jcommander.Parameter;
import io.gokafka.api.BrokerId;
import io.gokafka.api.request.CreateTopic;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Metadata;
import io.gokafka.api.request.RequestException;
import io.gokafka.cli.command.shared.BrokerIds;
import io.gokafka.cli.command.shared.ClientCommand;
import io.gokafka.cli.command.shared.Declaration;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.command.shared.NameValue;
import io.gokafka.cli.command.shared.SettingOptions;
import io.gokafka.cli.error.CliException;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.cli.text.Amounts;
import io.gokafka.client.GokafkaClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

@Declaration(
        arguments = "NAME...",
        summary = "create a topic",
        examples = {
            "gokafka topics create orders --partitions 6 --replication-factor 3 --config retention.ms=86400000",
            "gokafka topics create audit --replicas node1,node2 --replicas node2,node3"
        },
        details = """
                `--replicas` replaces `--partitions` and `--replication-factor`.

                The command returns once every partition has a leader, which can take minutes with thousands of
                partitions. If `--timeout` expires, or no new leader is elected for 15 s, it reports how many
                partitions still have none.
                """)
public final class TopicsCreateCommand extends ClientCommand {
    @Parameter(
            names = "--partitions",
            order = 1,
            placeholder = "N",
            description = "Number of partitions (default: the cluster's default-partitions)")
    private @Nullable Integer partitions;

    @Parameter(
            names = "--replication-factor",
            order = 2,
            placeholder = "N",
            description = "Number of replicas per partition (default: the cluster's default-replication-factor)")
    private @Nullable Integer replicationFactor;

    @Parameter(names = "--config", order = 3, placeholder = "KEY=VALUE", description = "Topic setting; may be repeated")
    private List<String> configs = new ArrayList<>();

    @Parameter(
            names = "--replicas",
            order = 4,
            placeholder = "ID[,ID...]",
            description = "Brokers for one partition, preferred leader first; repeat for each partition")
    private List<String> replicas = new ArrayList<>();

    @Parameter(names = "--if-not-exists", order = 5, description = "Do nothing if the topic already exists")
    private boolean ifNotExists;

    @Override
    public ExitCode run(Invocation invocation) throws InterruptedException {
        List<String> names = TopicOptions.names(invocation);
        Map<String, String> settings = NameValue.parse("--config", configs);
        SettingOptions.warnOfMissingUnits(settings, invocation);
        List<List<BrokerId>> places =
                replicas.stream().map(ids -> BrokerIds.ids("--replicas", ids)).toList();
        if (!places.isEmpty() && (partitions != null || replicationFactor != null)) {
            throw CliException.usage(
                    "--replicas determines the partition and replica counts, so it cannot be used with --partitions or --replication-factor");
        }
        try (GokafkaClient client = connection.connect(invocation)) {
            if (names.size() > 1) {
                names.forEach(name -> check(
                        client,
                        new CreateTopic(
                                name, orDefault(partitions), orDefault(replicationFactor), settings, true, places)));
            }
            output.each(invocation.out(), names, name -> createAndShow(invocation, client, name, places, settings));
            ScheduleNotes.warnOfMissingTarget(invocation, client, settings);
        }
        return ExitCode.OK;
    }

    private void check(GokafkaClient client, CreateTopic trial) {
        try {
            var _ = client.ask(trial);
        } catch (RequestException e) {
            if (!ifNotExists || e.code() != ErrorCode.TOPIC_EXISTS) {
                throw e;
            }
        }
    }

    private void createAndShow(
            Invocation invocation,
            GokafkaClient client,
            String name,
            List<List<BrokerId>> places,
            Map<String, String> settings)
            throws InterruptedException {
        LeaderWait waiting = new LeaderWait(client, invocation.err(), connection.timeout());
        Optional<Metadata.Topic> created = create(client, name, places, settings);
        if (created.isEmpty()) {
            Metadata.Topic there = client.topics().describe(name);
            output.showLine(invocation.out(), "topic " + name + " already exists", () -> TopicJson.of(there));
            return;
        }
        Metadata.Topic topic = waiting.await(created.get());
        long missing = LeaderWait.withoutLeader(topic);
        String text = "created topic " + name + " with "
                + Amounts.plural(topic.partitions().size(), "partition") + ", replication factor "
                + TopicViews.factor(topic)
                + (missing == 0
                        ? ""
                        : "; " + Amounts.plural(missing, "partition")
                                + " still without a leader, because creation is in progress or brokers are unavailable; see 'gokafka topics describe "
                                + name + "'");
        output.showLine(invocation.out(), text, () -> TopicJson.of(topic));
        if (topic.partitions().stream()
                .anyMatch(partition -> partition.replicas().size() == 2)) {
            TwoReplicasWarning.print(invocation, client, name, topic.replicationFactor());
        }
    }

    /** Returns the new topic, or nothing if it already exists and the user allows that. */
    private Optional<Metadata.Topic> create(
            GokafkaClient client, String name, List<List<BrokerId>> places, Map<String, String> settings) {
        try {
            return Optional.of(
                    places.isEmpty()
                            ? client.topics()
                                    .create(name, orDefault(partitions), orDefault(replicationFactor), settings)
                            : client.topics().create(name, places, settings));
        } catch (RequestException e) {
            if (ifNotExists && e.code() == ErrorCode.TOPIC_EXISTS) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** The broker treats 0 as unspecified. */
    private static int orDefault(@Nullable Integer number) {
        return number == null ? 0 : number;
    }
}
