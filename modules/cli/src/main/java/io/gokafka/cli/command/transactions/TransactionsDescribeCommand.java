package io.gokafka.cli.command.transactions;

import io.gokafka.api.request.DescribeTransaction;
import io.gokafka.cli.command.shared.ClientCommand;
import io.gokafka.cli.command.shared.Declaration;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.client.GokafkaClient;

@Declaration(
        arguments = "NAME",
        summary = "show a transactional producer and its open transaction",
        examples = "gokafka transactions describe billing-1",
        details = "Shows the producer's ID, epoch and timeout, and the partitions in its open transaction.")
public final class TransactionsDescribeCommand extends ClientCommand {
    @Override
    public ExitCode run(Invocation invocation) {
        String name = invocation.plain().last("NAME");
        try (GokafkaClient client = connection.connect(invocation)) {
            DescribeTransaction.Result producer = client.transactions().describe(name);
            if (!output.isJson()) {
                invocation.out().text(TransactionViews.heading(name, producer));
            }
            output.show(
                    invocation.out(),
                    () -> TransactionViews.partitions(producer),
                    () -> TransactionViews.json(name, producer));
        }
        return ExitCode.OK;
    }
}
