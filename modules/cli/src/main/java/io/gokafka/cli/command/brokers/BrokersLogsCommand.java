package io.gokafka.cli.command.brokers;

import io.gokafka.api.BrokerId;
import io.gokafka.api.request.DescribeLogs;
import io.gokafka.cli.command.shared.BrokerIds;
import io.gokafka.cli.command.shared.ClientCommand;
import io.gokafka.cli.command.shared.Declaration;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.cli.text.Table;
import io.gokafka.client.GokafkaClient;
import java.util.Comparator;
import java.util.List;

@Declaration(
        arguments = "ID",
        summary = "show the size and offset lag of each replica on a broker",
        examples = "gokafka brokers logs node1")
public final class BrokersLogsCommand extends ClientCommand {
    @Override
    public ExitCode run(Invocation invocation) {
        BrokerId id = BrokerIds.id(invocation);
        try (GokafkaClient client = connection.connect(invocation)) {
            DescribeLogs.Result result = client.brokers().logs(id);
            List<DescribeLogs.Log> logs = result.logs().stream()
                    .sorted(Comparator.comparing(DescribeLogs.Log::partition))
                    .toList();
            output.show(invocation.out(), () -> table(logs), () -> json(result, logs));
        }
        return ExitCode.OK;
    }

    private static Table table(List<DescribeLogs.Log> logs) {
        Table table = Table.of("TOPIC", "PARTITION", "BYTES", "OFFSET LAG");
        logs.forEach(log -> table.row(log.partition().topic(), log.partition().partition(), log.bytes(), log.lag()));
        return table;
    }

    private record LogsJson(String directory, long diskBytes, long freeBytes, List<LogJson> logs) {}

    private record LogJson(String topic, int partition, long bytes, long behind) {}

    private static LogsJson json(DescribeLogs.Result result, List<DescribeLogs.Log> logs) {
        return new LogsJson(
                result.directory(),
                result.totalBytes(),
                result.usableBytes(),
                logs.stream()
                        .map(log -> new LogJson(
                                log.partition().topic(), log.partition().partition(), log.bytes(), log.lag()))
                        .toList());
    }
}
