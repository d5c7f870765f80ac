package io.gokafka.cli.command.topics;

import com.beust.jcommander.Parameter;
import com.beust.jcommander.ParametersDelegate;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Metadata;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.admin.RecordLoss;
import io.gokafka.broker.metadata.decision.DeletionGuards;
import io.gokafka.cli.command.shared.ClientAccess;
import io.gokafka.cli.command.shared.ClientCommand;
import io.gokafka.cli.command.shared.Confirmation;
import io.gokafka.cli.command.shared.Declaration;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.client.GokafkaClient;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

@Declaration(
        arguments = "NAME...",
        summary = "permanently delete a topic and its data",
        examples = "gokafka topics delete orders",
        details = """
                On a terminal, the command [asks for
                confirmation](docs/operations/daily-work.md#see-what-a-change-deletes) unless you pass `--yes`.
                """)
public final class TopicsDeleteCommand extends ClientCommand {
    @Parameter(names = "--if-exists", order = 1, description = "Do not fail if the topic does not exist")
    private boolean ifExists;

    @ParametersDelegate
    private final Confirmation confirmation = new Confirmation(connection, output);

    @Override
    public ExitCode run(Invocation invocation) throws InterruptedException {
        List<String> names = TopicOptions.names(invocation);
        try (GokafkaClient client = connection.connect(invocation)) {
            boolean checksFirst = names.size() > 1 || confirmation.isWanted(invocation);
            Collection<String> checked = checksFirst ? checked(invocation, client, names) : names;
            output.each(invocation.out(), names, name -> {
                boolean deleted = checked.contains(name)
                        && unlessMissing(() -> client.topics().delete(name));
                output.showLine(
                        invocation.out(),
                        deleted ? "deleted topic " + name : "topic " + name + " does not exist",
                        () -> new DeletedJson(deleted ? name : null));
            });
        }
        return ExitCode.OK;
    }

    /** Returns the topics that exist. A wrong name or a protected topic stops the command before it deletes anything. */
    private Set<String> checked(Invocation invocation, GokafkaClient client, List<String> names) {
        Map<String, Metadata.Topic> topics = new LinkedHashMap<>();
        names.forEach(
                name -> unlessMissing(() -> topics.put(name, client.topics().describe(name))));
        topics.forEach((name, topic) -> DeletionGuards.checkProtection(name, topic.configs()));
        if (!topics.isEmpty()) {
            confirmation.ask(invocation, client, topics.keySet(), () -> loss(client, topics.values()));
        }
        return topics.keySet();
    }

    private static String loss(GokafkaClient client, Collection<Metadata.Topic> topics) {
        List<Metadata.Topic> all = client.topics().list();
        return topics.stream()
                .map(topic -> "topic " + topic.name() + " with "
                        + RecordLoss.all(new ClientAccess(client), topic).amount()
                        + ScheduleNotes.ofDeletion(client, topic, all))
                .collect(Collectors.joining(", "));
    }

    private boolean unlessMissing(Runnable call) {
        try {
            call.run();
            return true;
        } catch (RequestException e) {
            if (ifExists && e.code() == ErrorCode.UNKNOWN_TOPIC) {
                return false;
            }
            throw e;
        }
    }

    private record DeletedJson(@Nullable String deleted) {}
}
