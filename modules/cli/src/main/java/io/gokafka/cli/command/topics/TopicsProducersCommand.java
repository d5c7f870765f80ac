package io.gokafka.cli.command.topics;

import com.beust.jcommander.Parameter;
import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.DescribeProducers.Producer;
import io.gokafka.cli.command.shared.ClientCommand;
import io.gokafka.cli.command.shared.Declaration;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.command.shared.OutageWarnings;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.cli.text.Table;
import io.gokafka.client.GokafkaClient;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

@Declaration(
        arguments = "NAME",
        summary = "list the idempotent producers known to a partition",
        examples = "gokafka topics producers orders --partition 0",
        details = """
                Shows each producer's ID, epoch, last sequence number and timestamp, and the first offset of its open
                transaction, if any (`TXN START OFFSET`).
                """)
public final class TopicsProducersCommand extends ClientCommand {
    @Parameter(names = "--partition", order = 1, placeholder = "N", description = "Partition number, from 0 (required)")
    private @Nullable Integer partition;

    @Override
    public ExitCode run(Invocation invocation) {
        TopicPartition where = TopicOptions.partition(invocation, partition);
        try (GokafkaClient client = connection.connect(invocation);
                var _ = new OutageWarnings(invocation, client)) {
            List<Producer> producers = client.partitions().producers(where);
            output.show(invocation.out(), () -> table(producers), () -> json(producers));
        }
        return ExitCode.OK;
    }

    private static Table table(List<Producer> producers) {
        Table table = Table.of("PRODUCER ID", "EPOCH", "LAST SEQUENCE", "LAST TIMESTAMP", "TXN START OFFSET");
        producers.forEach(p -> table.row(
                p.id(),
                p.epoch(),
                p.lastSequence(),
                p.lastTimestamp() < 0 ? "" : Instant.ofEpochMilli(p.lastTimestamp()),
                p.transactionStart() < 0 ? "" : p.transactionStart()));
        return table;
    }

    private record ProducerJson(
            long producer, int epoch, int lastSequence, long lastTimestamp, long transactionStart) {}

    private static List<ProducerJson> json(List<Producer> producers) {
        return producers.stream()
                .map(each -> new ProducerJson(
                        each.id(), each.epoch(), each.lastSequence(), each.lastTimestamp(), each.transactionStart()))
                .toList();
    }
}
