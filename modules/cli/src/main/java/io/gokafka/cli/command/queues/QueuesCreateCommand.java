package io.gokafka.cli.command.queues;

import com.beust.jcommander.Parameter;
import io.gokafka.api.config.Quantities;
import io.gokafka.api.record.DeadLetter;
import io.gokafka.cli.command.shared.ClientCommand;
import io.gokafka.cli.command.shared.Declaration;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.command.shared.TargetOptions;
import io.gokafka.cli.error.CliException;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.cli.manifest.QueueKeys;
import io.gokafka.cli.text.Texts;
import io.gokafka.client.GokafkaClient;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

@Declaration(
        arguments = "NAME",
        summary = "make a work queue with retries and dead letters",
        examples = {
            "gokafka queues create mailer --topic mails --attempts 8 --pause 5s",
            "gokafka queues create billing --ordered-by-key"
        },
        details = """
                The command may be repeated, also while [the queue's](docs/guides/queues.md#a-first-queue) workers run.
                A group keeps its position, and the settings that no flag names. By default, the brokers allow 2 to 10
                attempts. A queue becomes [ordered by key](docs/guides/queues.md#keep-the-order-of-each-key) only while it has no workers.
                """)
public final class QueuesCreateCommand extends ClientCommand {
    @Parameter(
            names = "--topic",
            order = 1,
            placeholder = "TOPIC",
            description =
                    "The topic of the jobs; created if it is missing (default: the topic that the queue has, or else NAME)")
    private @Nullable String topic;

    @Parameter(
            names = "--partitions",
            order = 2,
            placeholder = "N",
            description = "The partitions of a new topic (default: the cluster's default-partitions)")
    private @Nullable Integer partitions;

    @Parameter(
            names = "--attempts",
            order = 3,
            placeholder = "N",
            description = "How often a job is delivered before it is dead (default: the brokers' limit, usually 5)")
    private @Nullable Integer attempts;

    @Parameter(
            names = "--pause",
            order = 4,
            placeholder = "DURATION",
            description = "The pause before the second attempt; it doubles with each further attempt (default 1s)")
    private @Nullable String pause;

    @Parameter(
            names = "--max-pause",
            order = 5,
            placeholder = "DURATION",
            description = "The longest pause (default 5m)")
    private @Nullable String maxPause;

    @Parameter(
            names = "--dead-letter-topic",
            order = 6,
            placeholder = "TOPIC",
            description = "The topic for dead jobs; created if it is missing (default dlq.NAME)")
    private @Nullable String deadLetterTopic;

    @Parameter(
            names = "--ordered-by-key",
            order = 7,
            description = "Deliver a job only after the earlier jobs of its key are finished or dead")
    private boolean isOrdered;

    @Override
    public ExitCode run(Invocation invocation) {
        String name = invocation.plain().last("NAME");
        if (name.isEmpty()) {
            throw CliException.usage("NAME is empty; give the queue's name");
        }
        Map<String, String> given = new HashMap<>();
        Optional.ofNullable(attempts).ifPresent(count -> given.put(QueueKeys.ATTEMPTS, count.toString()));
        Optional.ofNullable(pause).ifPresent(time -> given.put(QueueKeys.PAUSE, millis("--pause", time)));
        Optional.ofNullable(maxPause).ifPresent(time -> given.put(QueueKeys.MAX_PAUSE, millis("--max-pause", time)));
        Optional.ofNullable(deadLetterTopic)
                .ifPresent(letters -> given.put(DeadLetter.TOPIC_SETTING, TargetOptions.checkedTopic(letters)));
        if (isOrdered) {
            given.put(QueueKeys.ORDERING, QueueKeys.BY_KEY);
        }
        try (GokafkaClient client = connection.connect(invocation, Duration.ofSeconds(30))) {
            QueueSetup.Result queue = new QueueSetup(client, name)
                    .run(Optional.ofNullable(topic), Optional.ofNullable(partitions), given);
            queue.warnings().forEach(warning -> invocation.err().println("warning: " + warning));
            output.showLine(
                    invocation.out(),
                    text(name, queue),
                    json -> json.object()
                            .field("name", name)
                            .name("created")
                            .value(queue.isNew())
                            .field("topic", queue.topic())
                            .field("deadLetterTopic", queue.setting(DeadLetter.TOPIC_SETTING))
                            .field("attempts", queue.number(QueueKeys.ATTEMPTS))
                            .field("pauseMs", queue.number(QueueKeys.PAUSE))
                            .field("maxPauseMs", queue.number(QueueKeys.MAX_PAUSE))
                            .name("orderedByKey")
                            .value(QueueKeys.isOrdered(queue.settings()))
                            .endObject());
        }
        return ExitCode.OK;
    }

    private static String millis(String flag, String time) {
        try {
            return Long.toString(
                    Quantities.duration(time.equals("0") ? "0s" : time).toMillis());
        } catch (IllegalArgumentException | ArithmeticException _) {
            throw CliException.usage(
                    flag + " is '" + Texts.printable(time) + "'; give a time such as 500ms, 10s or 5m");
        }
    }

    private static String text(String name, QueueSetup.Result queue) {
        return (queue.isNew() ? "created queue " + Texts.printable(name) : "queue " + Texts.printable(name) + " exists")
                + " on topic " + queue.topic() + ": "
                + (QueueKeys.isOrdered(queue.settings()) ? "ordered by key, " : "") + queue.number(QueueKeys.ATTEMPTS)
                + " attempts, pauses from " + Quantities.durationText(Duration.ofMillis(queue.number(QueueKeys.PAUSE)))
                + " up to " + Quantities.durationText(Duration.ofMillis(queue.number(QueueKeys.MAX_PAUSE)))
                + ", dead letters in " + queue.setting(DeadLetter.TOPIC_SETTING);
    }
}
