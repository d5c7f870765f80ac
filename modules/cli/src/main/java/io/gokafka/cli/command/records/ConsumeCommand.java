package io.gokafka.cli.command.records;

import com.beust.jcommander.Parameter;
import com.beust.jcommander.ParametersDelegate;
import io.gokafka.api.record.Record;
import io.gokafka.api.request.Isolation;
import io.gokafka.cli.command.shared.ClientCommand;
import io.gokafka.cli.command.shared.Declaration;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.command.shared.PositionFlags;
import io.gokafka.cli.command.shared.TargetOptions;
import io.gokafka.cli.error.CliException;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.cli.io.Terminal;
import io.gokafka.cli.schema.RecordDecoder;
import io.gokafka.cli.text.RecordTemplate;
import io.gokafka.cli.text.StartPosition;
import io.gokafka.client.Consumer;
import io.gokafka.client.ConsumerConfig;
import io.gokafka.client.GokafkaClient;
import io.gokafka.client.StartFrom;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

@Declaration(
        arguments = "[BOOTSTRAP] TOPIC [PARTITION]",
        summary = "read records from a topic",
        examples = {
            "gokafka consume 127.0.0.1:9092 orders 0",
            "gokafka consume orders --last 10",
            "gokafka consume --topic orders --group billing --follow --format '%p %o %k %v'"
        },
        details = """
                If the first argument is an address, it is used as the bootstrap server. The command reads all
                partitions unless you specify one. Without `--follow`, it stops at the last record that existed when it
                started.

                - `--group` with a partition uses the group's offsets without joining the group.
                - `--from OFFSET` requires a single partition. TIME is `2025-06-01T12:00:00Z`, a local time such as
                  `2025-06-01` or `'2025-06-01 14:00:00.123'`, or a relative time such as `-1h`, `-30m` or `-7d`.
                - `--until` also filters out records older than a `--from` time. Because timestamps can be out of
                  order, it reads each partition to its end, unless you pass `--assume-ordered`. It cannot be used
                  with `--follow` or a group.
                - `--last` prints up to 100,000 records and 128 MiB, oldest first. With a search, it returns the newest
                  matches. It cannot be used with `--from`, `--until` or a group.
                - With `--queue`, `--from` (default `beginning`, or the group's own `share.auto.offset.reset`) applies
                  to partitions that the group has not consumed yet, provided it has no members. Without `--follow`,
                  [the worker](docs/guides/queues.md) stops when no records are waiting or in flight, or after 10 s
                  without a record. Releasing a record uses up one of its delivery attempts. Into a pipe, `--ack` is
                  required, because a record is acknowledged before the reader has processed it. To process jobs with
                  a script, use [`queues work`](#queues-work).
                - By default, the command skips aborted [transactions](docs/guides/transactions.md). If one stays open
                  for 2 s, it stops there with a warning, and JSON output without a group exits with 1.
                - `--offsets` replaces the partition and `--from`.
                - `--search` and [`--filter`](docs/guides/console.md#filters) match against the decoded record. They
                  cannot be used with `--group`.
                - `--key-format` and `--value-format` select [a format](docs/reference/console.md#formats), such as
                  `long` for Kafka Streams counts, and override `--decode` for keys or values.
                - `--decode` prints keys and values that carry a schema ID or GUID [as
                  JSON](docs/guides/schemas.md#write-and-read-records-as-json).

                `--format` takes a list of fields to print separated by tabs (`topic`, `partition`, `offset`,
                `timestamp` in ms, `time`, `key`, `headers`, `value`), or a template: `%t` topic, `%p` partition, `%o`
                offset, `%T` timestamp, `%D` time, `%k` key, `%h` headers, `%v` value, `%%`, `\\t`, `\\n`, `\\r`,
                `\\0`, `\\\\`. Keys and values are printed byte for byte. Each record is followed by a newline unless
                the template already ends with one. In JSON output, data that is not valid UTF-8 appears in `keyBase64`
                and `valueBase64`.
                """)
public final class ConsumeCommand extends ClientCommand {
    /** Large, because each poll costs a position check. The byte limit is what bounds a poll. */
    private static final int POLL_RECORDS = 10_000;

    @ParametersDelegate
    private final TargetOptions targetOptions = new TargetOptions();

    @Parameter(
            names = "--group",
            order = 3,
            placeholder = "NAME",
            description = "Join this consumer group, resume from its committed offsets, and commit what was printed")
    private @Nullable String group;

    @Parameter(
            names = "--from",
            order = 4,
            placeholder = "beginning|end|OFFSET|TIME",
            description =
                    "Start position (default beginning); TIME is 2025-06-01T12:00:00Z or relative, such as -1h. With --group: beginning or end, for partitions with no committed offset")
    private @Nullable String from;

    @Parameter(
            names = "--until",
            order = 4,
            placeholder = "TIME",
            description =
                    "Read only records before this time; '2025-06-01 14:00:00.123' is local time, as in the console")
    private @Nullable String until;

    @Parameter(
            names = "--assume-ordered",
            order = 4,
            description =
                    "With --until, stop reading a partition at its first later record; faster, but misses records whose timestamps are out of order")
    private boolean assumesOrder;

    @Parameter(
            names = "--last",
            order = 4,
            placeholder = "N",
            description = "Read only the newest N records across all partitions")
    private @Nullable Integer last;

    @Parameter(names = "--max-messages", order = 5, placeholder = "N", description = "Stop after N records")
    private @Nullable Long maxMessages;

    @Parameter(
            names = "--follow",
            order = 6,
            description = "Wait for new records until Ctrl-C instead of stopping at the current end")
    private boolean follow;

    @Parameter(
            names = "--format",
            order = 7,
            placeholder = "FORMAT",
            description =
                    "Fields to print, such as key,offset,partition,timestamp,headers,value, or a template such as '%p %o %k %v' (default value)")
    private @Nullable String format;

    @Parameter(
            names = "--isolation",
            order = 8,
            placeholder = "read_committed|read_uncommitted",
            description =
                    "read_uncommitted also returns records from open and aborted transactions (default read_committed)")
    private @Nullable Isolation isolation;

    @ParametersDelegate
    private final DecodeOptions decoding = new DecodeOptions();

    @ParametersDelegate
    private final FilterOptions filter = new FilterOptions();

    @ParametersDelegate
    private final QueueOptions queue = new QueueOptions();

    @Override
    public ExitCode run(Invocation invocation) {
        TargetOptions.Target target = targetOptions.resolve(connection, invocation.plain());
        invocation.plain().end();
        Optional<StartPosition> start =
                Optional.ofNullable(from).map(text -> PositionFlags.parse(invocation, "--from", text));
        Optional<TimeRange> times = Optional.ofNullable(until)
                .map(text -> TimeRange.of(start, PositionFlags.parse(invocation, "--until", text), assumesOrder));
        checkTogether(start);
        checkQueue(target, start);
        queue.checkOutput(invocation.out());
        LazyClient late = new LazyClient(connection, invocation, Duration.ofSeconds(30));
        Optional<RecordDecoder> decoder = decoding.decoder(late::codec);
        Predicate<Record> wanted = filter.wanted(group != null, decoder, invocation.err());
        List<OffsetRange> ranges =
                filter.ranges(start.isPresent() || target.partition().isPresent(), group != null, follow);
        checkLastAndUntil(!ranges.isEmpty());
        RecordSink sink = sink(invocation, decoder);
        try (GokafkaClient client = late.get()) {
            if (queue.isSet()) {
                new QueueLoop(invocation, client, sink, queue, target.topic()).run(start, follow);
            } else {
                read(
                        invocation,
                        client,
                        sink,
                        new ConsumeLoop.Plan(
                                target,
                                start,
                                group != null,
                                follow,
                                isolation(),
                                ranges,
                                wanted,
                                Optional.ofNullable(last),
                                times));
            }
            noteIfEmpty(invocation.terminal(), sink);
        } finally {
            sink.end();
        }
        return ExitCode.OK;
    }

    private void read(Invocation invocation, GokafkaClient client, RecordSink sink, ConsumeLoop.Plan plan) {
        try (Consumer consumer = client.consumer(consumerConfig(plan.start()))) {
            ConsumeLoop reading = new ConsumeLoop(client, consumer, sink, plan);
            reading.begin(); // before this point, a signal has nothing to flush or commit
            invocation.stop().onStop(reading::stop, Duration.ofSeconds(5));
            reading.run(invocation);
        }
    }

    private void checkQueue(TargetOptions.Target target, Optional<StartPosition> start) {
        queue.check();
        queue.exclude(group != null, "--group", "--queue already specifies the share group");
        queue.exclude(
                filter.isSet(), "--offsets, --search or --filter", "a worker must process every record it receives");
        queue.exclude(target.partition().isPresent(), "a partition", "the group assigns the partitions");
        queue.exclude(isolation != null, "--isolation", "set share.isolation.level with 'gokafka groups alter'");
        queue.exclude(
                start.filter(StartPosition.AtOffset.class::isInstance).isPresent(),
                "--from OFFSET",
                "to change the group's offsets, use 'gokafka groups reset'");
    }

    /** Other tools' consumers wait for records, so someone at a terminal might think that this one is broken. */
    private void noteIfEmpty(Terminal terminal, RecordSink sink) {
        if (!follow && sink.isEmpty() && Terminal.errorIsTerminal()) {
            terminal.err().println("gokafka: no records to read yet; use --follow to wait for new ones");
        }
    }

    private void checkLastAndUntil(boolean hasRanges) {
        if ((last != null || until != null) && (group != null || queue.isSet() || hasRanges)) {
            throw CliException.usage("--last and --until cannot be used with --group, --queue or --offsets");
        }
        if (last != null && (last < 1 || last > LastRecords.MAX_RECORDS)) {
            throw CliException.usage("--last must be between 1 and " + LastRecords.MAX_RECORDS + ", not " + last);
        }
        if (last != null && (from != null || until != null)) {
            throw CliException.usage(
                    "--last counts from the end of the topic, so it cannot be used with --from or --until");
        }
        if (assumesOrder && until == null) {
            throw CliException.usage("--assume-ordered requires --until");
        }
        if (until != null && follow) {
            throw CliException.usage("--until and --follow are mutually exclusive");
        }
    }

    private void checkTogether(Optional<StartPosition> start) {
        boolean exact = start.filter(s -> s instanceof StartPosition.AtOffset || s instanceof StartPosition.AtTime)
                .isPresent();
        if (group != null && exact) {
            throw CliException.usage(
                    "with --group, --from must be beginning or end, and applies only to partitions with no committed offset;"
                            + " to change the group's offsets, use 'gokafka groups reset'");
        }
        if (group != null && group.isEmpty()) {
            throw CliException.usage("--group must not be empty");
        }
        if (format != null && output.isJson() && !format.equals("json")) {
            throw CliException.usage(
                    "--format and --output json are mutually exclusive; JSON output includes all fields");
        }
    }

    /** Printed records lose their transaction, so copying an aborted record would commit it. */
    private Isolation isolation() {
        return isolation == null ? Isolation.READ_COMMITTED : isolation;
    }

    @Override
    public boolean isForScripts() {
        return isJson();
    }

    /** Other tools use {@code --format json}, so that works too. */
    private boolean isJson() {
        return output.isJson() || "json".equals(format);
    }

    private RecordSink sink(Invocation invocation, Optional<RecordDecoder> decoder) {
        long limit = maxMessages == null ? Long.MAX_VALUE : maxMessages;
        try {
            RecordTemplate template = format == null || isJson() ? RecordTemplate.VALUE : RecordTemplate.parse(format);
            if (decoder.isPresent()) {
                return isJson()
                        ? RecordSink.decodedJson(invocation.terminal(), limit, decoder.get())
                        : RecordSink.decodedText(invocation.terminal(), limit, template, decoder.get());
            }
            return isJson()
                    ? RecordSink.json(invocation.terminal(), limit)
                    : RecordSink.text(invocation.terminal(), limit, template);
        } catch (IllegalArgumentException e) {
            throw CliException.usage("--format: " + e.getMessage());
        }
    }

    /** Disables auto-commit, because an offset must be committed only after its record has been printed. */
    private ConsumerConfig consumerConfig(Optional<StartPosition> start) {
        boolean atEnd = start.filter(s -> s instanceof StartPosition.End).isPresent();
        ConsumerConfig config = ConsumerConfig.defaults()
                .withAutoCommit(false)
                .withMaxPollRecords(POLL_RECORDS)
                .withIsolation(isolation())
                .withStartFrom(atEnd ? StartFrom.LATEST : StartFrom.EARLIEST);
        return group == null ? config : config.withGroup(group);
    }
}
