package io.gokafka.cli.command.records;

import com.beust.jcommander.Parameter;
import com.beust.jcommander.ParametersDelegate;
import io.gokafka.api.record.Header;
import io.gokafka.api.request.Acks;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Metadata;
import io.gokafka.api.request.RequestException;
import io.gokafka.cli.command.shared.ClientCommand;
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

/** Writes records: one that is an argument, or a line each of a file or of standard input. */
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
            if (value == null) {
                lineOptions.check();
                checkSource(invocation.terminal(), target);
            }
            maker.keys().prepare();
            maker.values().prepare();
            if (value == null) {
                produceLines(client, maker, invocation);
            } else {
                produceOne(client, record(maker, value), invocation);
            }
        }
        return ExitCode.OK;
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
        try (Producer producer = client.get().producer(config)) {
            checkPartition(client.get(), maker.target());
            lines.run(producer);
        }
    }

    private ProducerRecord record(RecordMaker maker, String value) {
        try {
            return maker.make(keyBytes(), value.getBytes(StandardCharsets.UTF_8));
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
        if (value != null) {
            lineOptions.checkUnused();
        }
        if (key != null && lineOptions.hasKeys()) {
            throw CliException.usage("--key and --key-separator exclude each other; leave out one of them");
        }
        if (key != null && lineOptions.isJson()) {
            throw CliException.usage("--key and --input json exclude each other; leave out one of them");
        }
        boolean hasKeys = key != null || lineOptions.hasKeys() || lineOptions.isJson();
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
        try (Producer producer = client.get().producer(config)) {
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
