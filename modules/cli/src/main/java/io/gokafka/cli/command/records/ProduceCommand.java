package io.gokafka.cli.command.records;

import com.beust.jcommander.Parameter;
import com.beust.jcommander.ParametersDelegate;
import io.gokafka.api.record.Header;
import io.gokafka.api.request.Acks;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Metadata;
import io.gokafka.api.request.RequestException;
import io.gokafka.cli.command.shared.ClientCommand;
import io.gokafka.cli.command.shared.Declaration;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.command.shared.TargetOptions;
import io.gokafka.cli.error.CliException;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.cli.io.Terminal;
import io.gokafka.cli.schema.PartEncoder;
import io.gokafka.cli.text.HeaderList;
import io.gokafka.client.GokafkaClient;
import io.gokafka.client.Producer;
import io.gokafka.client.ProducerConfig;
import io.gokafka.client.ProducerRecord;
import io.gokafka.client.RecordMetadata;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import org.jspecify.annotations.Nullable;

@Declaration(
        arguments = "[BOOTSTRAP] TOPIC [PARTITION] [VALUE]",
        summary = "write records to a topic",
        examples = {
            "gokafka produce 127.0.0.1:9092 orders 0 \"first message\"",
            "gokafka produce --topic orders --key-separator : --file orders.txt",
            "gokafka produce orders '{\"item\": \"tea\"}' --value-schema latest",
            "gokafka produce offers --key offer-1 --tombstone",
            "gokafka consume orders --output json | gokafka produce copy --input json"
        },
        details = """
                If the first argument is an address, it is used as the bootstrap server, unless you pass
                `--bootstrap-server`. A number after the topic is the partition, unless you pass `--topic`:
                `produce --topic orders 42` writes the value 42. Without VALUE, each line of the file or standard input
                becomes a record. Order is preserved within a partition, and files can be any size. If you do not
                specify a partition, it is chosen by [the key's murmur2
                hash](docs/guides/producing-and-consuming.md#keys-and-partitions). Records without a key fill one batch
                at a time.

                The input must be UTF-8, or UTF-16 with a byte order mark, and is written as UTF-8 without the mark. Lines
                end with LF or CRLF, which is optional on the last line. `--raw` instead sends each line's bytes
                unchanged, and disables these rules:

                - Other encodings, NUL bytes and a CR without an LF are errors that name the line.
                - A multiline JSON array or object is rejected. Use `jq -c '.[]'` to put each element on its own line.
                - An empty line is an empty record, except at the end of the input or with `--key-separator`.
                - Blank lines are skipped if the first line is a JSON object or array. In other text, a line of spaces
                  is a record. The command prints a note in both cases.

                After a failure, the command reports how many records were acknowledged and, if known, the line to
                resume from. A `--file` of up to 64 MiB is validated before anything is written.

                `--input json` preserves keys, headers, timestamps, tombstones (`"value":null`) and binary data
                (`keyBase64`, `valueBase64`). Only the value is required; `topic` and `offset` are ignored, and unknown
                fields are an error. Retention is based on record timestamps, so use `jq -c 'del(.timestamp)'` to give
                old records the current time. Timestamps are in epoch milliseconds, and one that looks like seconds
                triggers a warning.

                `--deliver-at` takes a time with a time zone, while `--deliver-in` is relative to this machine's clock.
                Both require keys and an existing [schedule topic](docs/guides/scheduled-records.md), and override the
                `deliver-at` header in a JSON line. Tombstones cannot be scheduled. `--value-schema` and `--key-schema`
                [serialize JSON using a schema](docs/guides/schemas.md#write-and-read-records-as-json).

                For a single record, the command prints its position: `sent to orders, partition 0, offset 17` on a
                terminal, `orders-0@17` when redirected, or `{"topic","partition","offset","timestamp"}` in JSON. For
                multiple records, it prints a summary, or `{"topic","records","bytes","seconds"}` in JSON.
                """)
public final class ProduceCommand extends ClientCommand {
    @ParametersDelegate
    private final TargetOptions targetOptions = new TargetOptions();

    @ParametersDelegate
    private final LineOptions lineOptions = new LineOptions();

    @Parameter(names = "--key", order = 4, placeholder = "KEY", description = "Key for every record")
    private @Nullable String key;

    @Parameter(
            names = "--headers",
            order = 6,
            placeholder = "NAME=VALUE[,...]",
            description = "Headers for every record")
    private @Nullable String headers;

    @Parameter(
            names = "--acks",
            order = 7,
            placeholder = "none|leader|all",
            description =
                    "When a record counts as written: once sent (none), once the leader has it (leader), or once a majority of replicas have it on disk (all, the default)")
    private Acks acks = Acks.ALL;

    @ParametersDelegate
    private final SchemaOptions schemas = new SchemaOptions();

    @ParametersDelegate
    private final ScheduleOptions schedule = new ScheduleOptions();

    @Override
    public ExitCode run(Invocation invocation) throws Exception {
        TargetOptions.Target target = targetOptions.resolve(connection, invocation.plain());
        @Nullable String value = invocation.plain().next();
        invocation.plain().end();
        try (LazyClient client = new LazyClient(connection, invocation, Duration.ofSeconds(30))) {
            RecordFactory maker = new RecordFactory(
                    target,
                    schedule.headers(headerList(), InstantSource.system()),
                    new PartEncoder(schemas.key(target.topic()), client::schemas, client::codec),
                    new PartEncoder(schemas.value(target.topic()), client::schemas, client::codec));
            checkTogether(value, target);
            if (readsLines(value)) {
                lineOptions.check();
                checkSource(invocation.terminal(), target);
            }
            maker.keys().prepare();
            maker.values().prepare();
            if (readsLines(value)) {
                produceLines(client, maker, invocation);
            } else {
                produceOne(client, record(maker, value), invocation);
            }
        }
        return ExitCode.OK;
    }

    private boolean readsLines(@Nullable String value) {
        return value == null && !(lineOptions.isTombstone() && key != null);
    }

    private void produceLines(LazyClient client, RecordFactory maker, Invocation invocation) throws IOException {
        LineProducer lines = new LineProducer(lineOptions, output, maker, keyBytes(), invocation);
        lines.checkFile();
        schedule.checkTopic(client.get(), maker.target().topic());
        if (schedule.isUsed() && key != null) {
            invocation
                    .err()
                    .println(
                            "warning: all lines have the same key, so each one replaces the previously scheduled record");
        }
        ProducerConfig config = producerConfig();
        try (Producer producer = client.producer(config)) {
            checkPartition(client.get(), maker.target());
            lines.run(producer);
        }
    }

    private ProducerRecord record(RecordFactory maker, @Nullable String value) {
        try {
            return maker.make(keyBytes(), value == null ? null : value.getBytes(StandardCharsets.UTF_8));
        } catch (PartEncoder.Mismatch e) {
            throw CliException.failed(String.valueOf(e.getMessage()), e);
        }
    }

    /** If the intended value was interpreted as another argument, there is nothing to write. */
    private void checkSource(Terminal terminal, TargetOptions.Target target) {
        if (terminal.source() == Terminal.Source.NOTHING
                && !lineOptions.hasFile()
                && target.hint().isPresent()) {
            throw CliException.usage("no records to write: " + target.hint().get());
        }
    }

    /** Fails before the user types records that cannot be written. A missing topic is left to the producer. */
    private static void checkPartition(GokafkaClient client, TargetOptions.Target target) {
        if (target.hint().isEmpty() || target.partition().isEmpty()) {
            return;
        }
        int partition = target.partition().getAsInt();
        try {
            Metadata.Topic topic = client.topics().describe(target.topic());
            if (partition >= topic.partitions().size()) {
                throw CliException.failed(TargetOptions.noPartition(topic, partition) + "; "
                        + target.hint().get());
            }
        } catch (RequestException e) {
            if (e.code() != ErrorCode.UNKNOWN_TOPIC) {
                throw e;
            }
        }
    }

    private ProducerConfig producerConfig() {
        ProducerConfig config = ProducerConfig.defaults().withAcks(acks);
        return connection.timeout().map(config::withDeliveryTimeout).orElse(config);
    }

    private byte @Nullable [] keyBytes() {
        return key == null ? null : key.getBytes(StandardCharsets.UTF_8);
    }

    private List<Header> headerList() {
        try {
            return headers == null ? List.of() : HeaderList.parse(headers);
        } catch (IllegalArgumentException e) {
            throw CliException.usage("--headers: " + e.getMessage());
        }
    }

    private void checkTogether(@Nullable String value, TargetOptions.Target target) {
        if (lineOptions.isTombstone()) {
            lineOptions.checkTombstone(key != null, value != null);
            schedule.checkTombstone();
        }
        if (!readsLines(value)) {
            lineOptions.checkUnused();
        }
        if (key != null && lineOptions.hasKeys()) {
            throw CliException.usage("--key and --key-separator are mutually exclusive");
        }
        if (key != null && lineOptions.isJson()) {
            throw CliException.usage("--key and --input json are mutually exclusive");
        }
        boolean hasKeys = key != null || lineOptions.hasKeys() || lineOptions.isJson() || lineOptions.isTombstone();
        schedule.checkKeys(hasKeys);
        if (schemas.hasKeySchema() && !hasKeys) {
            throw CliException.usage("--key-schema requires keys; add --key, --key-separator or --input json");
        }
        if (target.partition().isPresent() && lineOptions.keepsPartitions()) {
            throw CliException.usage("a partition and --keep-partitions are mutually exclusive");
        }
    }

    private void produceOne(LazyClient client, ProducerRecord record, Invocation invocation) throws Exception {
        schedule.checkTopic(client.get(), record.topic());
        ProducerConfig config = producerConfig();
        try (Producer producer = client.producer(config)) {
            tell(producer.send(record).get(), invocation);
        }
    }

    /** Where a record was written. Scripts parse the short form, so only a terminal gets the readable one. */
    static String position(RecordMetadata sent, boolean isTerminal) {
        String place = isTerminal
                ? "sent to " + sent.partition().topic() + ", partition "
                        + sent.partition().partition()
                : sent.partition().toString();
        if (sent.offset() < 0) {
            return place + " (not acknowledged)";
        }
        return place + (isTerminal ? ", offset " : "@") + sent.offset();
    }

    private void tell(RecordMetadata sent, Invocation invocation) {
        output.showLine(
                invocation.out(),
                position(sent, Terminal.outputIsTerminal()),
                () -> new SentJson(
                        sent.partition().topic(), sent.partition().partition(), sent.offset(), sent.timestamp()));
    }

    private record SentJson(String topic, int partition, long offset, long timestamp) {}
}
