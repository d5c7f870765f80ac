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
                A first argument that is an address is the bootstrap server, unless `--bootstrap-server` is given. A
                number after the topic is the partition, unless `--topic` is given: `produce --topic orders 42` writes
                the value 42. Without VALUE, each line of the file or of standard input is a record. Order is kept
                within a partition. Files may have any size. Without a partition, [the key's murmur2
                hash](docs/guides/producing-and-consuming.md#keys-and-partitions) decides. Records without a key fill
                one batch after the other.

                Lines end with LF or CR LF; the last line needs neither. A byte order mark is dropped, and UTF-16 and
                UTF-32 become UTF-8. UTF-16 without a mark is recognised if most letters are Latin. An empty line is an
                empty record, but is skipped at the end of the input and with `--key-separator`. In these cases the
                command also prints a message; `--raw` turns all of that off:

                - In text with CR and no LF, each CR ends a line.
                - A JSON array or object over several lines is refused. `jq -c '.[]'` makes a line of each element.
                - A blank line is skipped when the first line is a JSON object or array.
                - A line of spaces in other text is a record.
                - Bytes that are not UTF-8 are written unchanged.

                After a failure, the command prints how many records were acknowledged and, if known, the line to resume
                from. A `--file` of up to 64 MiB is checked before anything is written.

                `--input json` keeps keys, headers, timestamps, tombstones (`"value":null`) and binary data
                (`keyBase64`, `valueBase64`). Only the value is required. `topic` and `offset` are ignored, and an
                unknown field is an error. Retention counts from the records' timestamps; `jq -c 'del(.timestamp)'`
                gives old records the present time. A timestamp is in milliseconds since 1970, and one that looks like
                seconds gets a warning.

                `--deliver-at` takes a time with a zone, and `--deliver-in` counts by this machine's clock. Both flags
                need keys and an existing [schedule topic](docs/guides/scheduled-records.md), and override the header
                `deliver-at` of a JSON line. A tombstone cannot be scheduled. `--value-schema` and `--key-schema` [turn
                JSON into the schema's format](docs/guides/schemas.md#write-and-read-records-as-json).

                For one record, the output is its position: `orders-0@17`, or
                `{"topic","partition","offset","timestamp"}`. For many records, it is a summary, or
                `{"topic","records","bytes","seconds"}`.
                """)
public final class ProduceCommand extends ClientCommand {
    @ParametersDelegate
    private final TargetOptions targetOptions = new TargetOptions();

    @ParametersDelegate
    private final LineOptions lineOptions = new LineOptions();

    @Parameter(names = "--key", order = 4, placeholder = "KEY", description = "The key of each record")
    private @Nullable String key;

    @Parameter(names = "--headers", order = 6, placeholder = "NAME=VALUE[,...]", description = "Headers of each record")
    private @Nullable String headers;

    @Parameter(
            names = "--acks",
            order = 7,
            placeholder = "none|leader|all",
            description =
                    "When a record counts as written: when it is sent, when the leader has it, when a majority of the"
                            + " replicas has it on disk (default all)")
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
        try (LateClient client = new LateClient(connection, invocation, Duration.ofSeconds(30))) {
            RecordMaker maker = new RecordMaker(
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

    private void produceLines(LateClient client, RecordMaker maker, Invocation invocation) throws IOException {
        LineProducer lines = new LineProducer(lineOptions, output, maker, keyBytes(), invocation);
        lines.checkFile();
        schedule.checkTopic(client.get(), maker.target().topic());
        if (schedule.isUsed() && key != null) {
            invocation
                    .err()
                    .println(
                            "warning: all lines have the same key, so each line replaces the schedule of the line before");
        }
        ProducerConfig config = producerConfig();
        try (Producer producer = client.producer(config)) {
            checkPartition(client.get(), maker.target());
            lines.run(producer);
        }
    }

    private ProducerRecord record(RecordMaker maker, @Nullable String value) {
        try {
            return maker.make(keyBytes(), value == null ? null : value.getBytes(StandardCharsets.UTF_8));
        } catch (PartEncoder.Misfit e) {
            throw CliException.failed(String.valueOf(e.getMessage()), e);
        }
    }

    /** What was typed as a record may have been taken for something else: then there is nothing to write. */
    private void checkSource(Terminal terminal, TargetOptions.Target target) {
        if (terminal.source() == Terminal.Source.NOTHING
                && !lineOptions.hasFile()
                && target.doubt().isPresent()) {
            throw CliException.usage(
                    "there is no record to write: " + target.doubt().get());
        }
    }

    /** Before somebody types records that cannot be written. A topic that does not exist is left to the producer. */
    private static void checkPartition(GokafkaClient client, TargetOptions.Target target) {
        if (target.doubt().isEmpty() || target.partition().isEmpty()) {
            return;
        }
        int partition = target.partition().getAsInt();
        try {
            Metadata.Topic topic = client.topics().describe(target.topic());
            if (partition >= topic.partitions().size()) {
                throw CliException.failed(TargetOptions.noPartition(topic, partition) + "; "
                        + target.doubt().get());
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
            throw CliException.usage("--key and --key-separator exclude each other; leave out one of them");
        }
        if (key != null && lineOptions.isJson()) {
            throw CliException.usage("--key and --input json exclude each other; leave out one of them");
        }
        boolean hasKeys = key != null || lineOptions.hasKeys() || lineOptions.isJson() || lineOptions.isTombstone();
        schedule.checkKeys(hasKeys);
        if (schemas.hasKeySchema() && !hasKeys) {
            throw CliException.usage("--key-schema needs keys; add --key, --key-separator or --input json");
        }
        if (target.partition().isPresent() && lineOptions.keepsPartitions()) {
            throw CliException.usage("a partition and --keep-partitions exclude each other; leave out one of them");
        }
    }

    private void produceOne(LateClient client, ProducerRecord record, Invocation invocation) throws Exception {
        schedule.checkTopic(client.get(), record.topic());
        ProducerConfig config = producerConfig();
        try (Producer producer = client.producer(config)) {
            tell(producer.send(record).get(), invocation);
        }
    }

    private void tell(RecordMetadata sent, Invocation invocation) {
        String place = sent.partition() + (sent.offset() >= 0 ? "@" + sent.offset() : " (not acknowledged)");
        output.showLine(
                invocation.out(),
                place,
                json -> json.object()
                        .field("topic", sent.partition().topic())
                        .field("partition", sent.partition().partition())
                        .field("offset", sent.offset())
                        .field("timestamp", sent.timestamp())
                        .endObject());
    }
}
