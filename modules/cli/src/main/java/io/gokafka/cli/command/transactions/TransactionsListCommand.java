package io.gokafka.cli.command.transactions;

import io.gokafka.api.request.ListTransactions.Transaction;
import io.gokafka.cli.command.shared.ClientCommand;
import io.gokafka.cli.command.shared.Declaration;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.command.shared.OutageWarnings;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.cli.text.Table;
import io.gokafka.client.GokafkaClient;
import java.util.List;

@Declaration(
        summary = "list transactional producers and their state",
        examples = "gokafka transactions list",
        details = """
                Shows each producer's transactional ID and producer ID, the state of its latest transaction (`ongoing`,
                `committing`, `aborting`, `committed`, `aborted`, or `empty` if there was none), and when an open
                transaction started.
                """)
public final class TransactionsListCommand extends ClientCommand {
    @Override
    public ExitCode run(Invocation invocation) {
        invocation.plain().end();
        try (GokafkaClient client = connection.connect(invocation);
                var _ = new OutageWarnings(invocation, client)) {
            List<Transaction> transactions = client.transactions().list();
            output.show(invocation.out(), () -> table(transactions), () -> json(transactions));
        }
        return ExitCode.OK;
    }

    private static Table table(List<Transaction> transactions) {
        Table table = Table.of("TRANSACTIONAL ID", "PRODUCER ID", "STATE", "OPEN SINCE");
        transactions.forEach(t -> table.row(
                t.transactionalId(),
                t.producerId(),
                TransactionViews.state(t.state()),
                TransactionViews.time(t.started())));
        return table;
    }

    private record RowJson(String transactionalId, long producer, String state, long started) {}

    private static List<RowJson> json(List<Transaction> transactions) {
        return transactions.stream()
                .map(each -> new RowJson(
                        each.transactionalId(),
                        each.producerId(),
                        TransactionViews.state(each.state()),
                        each.started()))
                .toList();
    }
}
