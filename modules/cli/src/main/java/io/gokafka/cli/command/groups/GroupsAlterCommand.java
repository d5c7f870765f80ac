package io.gokafka.cli.command.groups;

import com.beust.jcommander.ParametersDelegate;
import io.gokafka.api.request.AlterTopicConfig.Change;
import io.gokafka.cli.command.shared.ClientCommand;
import io.gokafka.cli.command.shared.Declaration;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.command.shared.SettingOptions;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.client.GokafkaClient;
import java.util.List;
import java.util.Map;

@Declaration(
        arguments = "NAME",
        summary = "change a group's settings, such as retries and the dead-letter topic",
        examples = "gokafka groups alter billing --config share.retry.backoff.ms=1000",
        details = "The group does not have to exist yet.")
public final class GroupsAlterCommand extends ClientCommand {
    private static final String DEAD_LETTER_TOPIC = "errors.deadletterqueue.topic.name";
    private static final String DEFAULT_PREFIX = "dlq.";

    @ParametersDelegate
    private final SettingOptions settings = new SettingOptions();

    @Override
    public ExitCode run(Invocation invocation) {
        String name = invocation.plain().last("NAME");
        List<Change> changes = settings.changes();
        try (GokafkaClient client = connection.connect(invocation)) {
            client.groups().alterSettings(name, changes);
        }
        changes.forEach(change -> warnOfPrefix(invocation, change));
        output.showLine(invocation.out(), "altered group " + name, () -> Map.of("altered", name));
        return ExitCode.OK;
    }

    /**
     * Like Kafka, the brokers accept such a name, and it fails only when a record is dead-lettered. This is only a warning because they may
     * use another prefix.
     */
    private static void warnOfPrefix(Invocation invocation, Change change) {
        String topic = change.value().orElse("").strip();
        if (change.name().equals(DEAD_LETTER_TOPIC) && !topic.isEmpty() && !topic.startsWith(DEFAULT_PREFIX)) {
            invocation
                    .err()
                    .println(
                            "warning: dead-letter topic '" + topic + "' does not start with '" + DEFAULT_PREFIX
                                    + "'. Dead-letter records will be held back unless the brokers' dead-letter-topic-prefix allows this name");
        }
    }
}
