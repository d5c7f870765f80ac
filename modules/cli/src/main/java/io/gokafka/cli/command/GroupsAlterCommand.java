package io.gokafka.cli.command;

import com.beust.jcommander.Parameter;
import com.beust.jcommander.ParametersDelegate;
import io.gokafka.api.request.AlterTopicConfig.Change;
import io.gokafka.api.request.AlterTopicConfig.Operation;
import io.gokafka.cli.error.CliException;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.client.GokafkaClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Changes settings of a group, which need not exist yet. */
final class GroupsAlterCommand implements Command {
    private static final String DEAD_LETTER_TOPIC = "errors.deadletterqueue.topic.name";
    private static final String USUAL_PREFIX = "dlq.";

    @Parameter(
            names = "--config",
            order = 1,
            placeholder = "KEY=VALUE",
            description = "A setting and its new value; may be repeated")
    private List<String> configs = new ArrayList<>();

    @Parameter(
            names = "--delete-config",
            order = 2,
            placeholder = "KEY",
            description = "A setting that goes back to its default; may be repeated")
    private List<String> deleted = new ArrayList<>();

    @ParametersDelegate
    private final ConnectionOptions connection = new ConnectionOptions();

    @ParametersDelegate
    private final OutputOptions output = new OutputOptions();

    @Override
    public ExitCode run(Invocation invocation) {
        String name = invocation.plain().required("NAME");
        invocation.plain().end();
        List<Change> changes = new ArrayList<>();
        NameValue.parse("--config", configs)
                .forEach((key, value) -> changes.add(new Change(key, Operation.SET, Optional.of(value))));
        deleted.forEach(key -> changes.add(new Change(key, Operation.DELETE, Optional.empty())));
        if (changes.isEmpty()) {
            throw CliException.usage("there is nothing to change; give --config or --delete-config");
        }
        try (GokafkaClient client = connection.connect(invocation)) {
            client.groups().alterSettings(name, changes);
        }
        changes.forEach(change -> warnOfPrefix(invocation, change));
        output.showLine(
                invocation.out(),
                "altered group " + name,
                json -> json.object().field("altered", name).endObject());
        return ExitCode.OK;
    }

    /** As in Kafka, the brokers accept such a name, and the fault shows only when a record dies. The brokers' prefix may be another. */
    private static void warnOfPrefix(Invocation invocation, Change change) {
        String topic = change.value().orElse("").strip();
        if (change.name().equals(DEAD_LETTER_TOPIC) && !topic.isEmpty() && !topic.startsWith(USUAL_PREFIX)) {
            invocation
                    .terminal()
                    .err()
                    .println(
                            "warning: dead-letter topic '" + topic + "' does not begin with '" + USUAL_PREFIX
                                    + "'. Dead records will wait, unless the brokers' dead-letter-topic-prefix allows this name");
        }
    }
}
