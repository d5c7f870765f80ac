package io.gokafka.cli.command.transactions;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.DescribeTransaction;
import io.gokafka.api.request.TransactionState;
import io.gokafka.cli.text.Amounts;
import io.gokafka.cli.text.Table;
import io.gokafka.common.text.TerminalText;
import java.time.Instant;
import java.util.List;
import java.util.Locale;

/** Transactional producers as text and JSON. */
final class TransactionViews {
    private TransactionViews() {}

    static String state(TransactionState state) {
        return state.name().toLowerCase(Locale.ROOT);
    }

    /** Formats a time, or returns nothing if it is not set. */
    static String time(long millis) {
        return millis < 0 ? "" : Instant.ofEpochMilli(millis).toString();
    }

    static String heading(String name, DescribeTransaction.Result producer) {
        return "Transactional ID:  " + TerminalText.printable(name) + "\nProducer ID:       "
                + producer.producer().id() + "\nEpoch:             "
                + producer.producer().epoch() + "\nState:             "
                + state(producer.state()) + "\nOpen since:        "
                + (producer.started() < 0 ? "-" : time(producer.started())) + "\nTimeout:           "
                + Amounts.span(producer.timeout()) + "\n\n";
    }

    static Table partitions(DescribeTransaction.Result producer) {
        Table table = Table.of("TOPIC", "PARTITION");
        producer.partitions().forEach(p -> table.row(p.topic(), p.partition()));
        return table;
    }

    record TransactionJson(
            String transactionalId,
            long producer,
            int epoch,
            String state,
            long started,
            long timeoutMs,
            List<TopicPartition> partitions) {}

    static TransactionJson json(String name, DescribeTransaction.Result producer) {
        return new TransactionJson(
                name,
                producer.producer().id(),
                producer.producer().epoch(),
                state(producer.state()),
                producer.started(),
                producer.timeout().toMillis(),
                producer.partitions());
    }
}
