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
import io.gokafka.client.GokafkaClient;
import io.gokafka.common.text.TerminalText;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

@Declaration(
        arguments = "NAME",
        summary = "create a work queue with retries and a dead-letter topic",
        examples = {
            "gokafka queues create mailer --topic mails --attempts 8 --pause 5s",
            "gokafka queues create billing --ordered-by-key"
        },
        details = """
                Safe to rerun, even while [the queue's](docs/guides/queues.md#a-first-queue) workers are running. An
                existing group keeps its position and any settings you do not specify. By default, brokers allow 2 to 10
                attempts. You can turn on [ordering by key](docs/guides/queues.md#keep-the-order-of-each-key) only while
                the queue has no workers.
                """)
public final class QueuesCreateCommand extends ClientCommand {
    @Parameter(
            names = "--topic",
            order = 1,
            placeholder = "TOPIC",
            description = "Topic that holds the jobs, created if missing (default: the queue's current topic, or NAME)")
    private @Nullable String topic;

    @Parameter(
            names = "--partitions",
            order = 2,
            placeholder = "N",
            description = "Number of partitions for a new topic (default: the cluster's default-partitions)")
    private @Nullable Integer partitions;

    @Parameter(
            names = "--attempts",
            order = 3,
            placeholder = "N",
            description =
                    "Maximum delivery attempts before a job is dead-lettered (default: the brokers' limit, usually 5)")
    private @Nullable Integer attempts;

    @Parameter(
            names = "--pause",
            order = 4,
            placeholder = "DURATION",
            description = "Backoff before the second attempt, doubled for each one after that (default 1s)")
    private @Nullable String pause;

    @Parameter(
            names = "--max-pause",
            order = 5,
            placeholder = "DURATION",
            description = "Maximum backoff between attempts (default 5m)")
    private @Nullable String maxPause;

    @Parameter(
            names = "--dead-letter-topic",
            order = 6,
            placeholder = "TOPIC",
            description = "Topic for dead letters, created if missing (default dlq.NAME)")
    private @Nullable String deadLetterTopic;

    @Parameter(
            names = "--ordered-by-key",
            order = 7,
            description = "Deliver a job only after earlier jobs with the same key are finished or dead-lettered")
    private boolean isOrdered;

    @Override
    public ExitCode run(Invocation invocation) {
        String name = invocation.plain().last("NAME");
        if (name.isEmpty()) {
            throw CliException.usage("NAME is empty; specify a queue name");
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
            output.showLine(invocation.out(), text(name, queue), () -> json(name, queue));
        }
        return ExitCode.OK;
    }

    private static String millis(String flag, String time) {
        try {
            return Long.toString(
                    Quantities.duration(time.equals("0") ? "0s" : time).toMillis());
        } catch (IllegalArgumentException | ArithmeticException _) {
            throw CliException.usage(flag + ": '" + TerminalText.printable(time)
                    + "' is not a valid duration; use a value such as 500ms, 10s or 5m");
        }
    }

    private static String text(String name, QueueSetup.Result queue) {
        return (queue.isNew()
                        ? "created queue " + TerminalText.printable(name)
                        : "queue " + TerminalText.printable(name) + " already exists")
                + " on topic " + queue.topic() + ": "
                + (QueueKeys.isOrdered(queue.settings()) ? "ordered by key, " : "") + queue.number(QueueKeys.ATTEMPTS)
                + " attempts, backoff from " + Quantities.durationText(Duration.ofMillis(queue.number(QueueKeys.PAUSE)))
                + " to " + Quantities.durationText(Duration.ofMillis(queue.number(QueueKeys.MAX_PAUSE)))
                + ", dead letters in " + queue.setting(DeadLetter.TOPIC_SETTING);
    }

    private record CreatedJson(
            String name,
            boolean created,
            String topic,
            String deadLetterTopic,
            long attempts,
            long pauseMs,
            long maxPauseMs,
            boolean orderedByKey) {}

    private static CreatedJson json(String name, QueueSetup.Result queue) {
        return new CreatedJson(
                name,
                queue.isNew(),
                queue.topic(),
                queue.setting(DeadLetter.TOPIC_SETTING),
                queue.number(QueueKeys.ATTEMPTS),
                queue.number(QueueKeys.PAUSE),
                queue.number(QueueKeys.MAX_PAUSE),
                QueueKeys.isOrdered(queue.settings()));
    }
}
