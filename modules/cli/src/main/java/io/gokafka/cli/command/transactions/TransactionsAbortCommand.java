package io.gokafka.cli.command.transactions;

import com.beust.jcommander.Parameter;
import io.gokafka.api.TopicPartition;
import io.gokafka.cli.args.Values;
import io.gokafka.cli.command.shared.ClientCommand;
import io.gokafka.cli.command.shared.Declaration;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.command.shared.TargetOptions;
import io.gokafka.cli.error.CliException;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.client.GokafkaClient;
import org.jspecify.annotations.Nullable;

@Declaration(
        arguments = "[NAME]",
        summary = "abort a producer's transaction, or one that hangs",
        examples = {
            "gokafka transactions abort billing-1",
            "gokafka transactions abort --topic orders --partition 0 --start-offset 1742"
        },
        details = """
                With NAME, the command aborts the open transaction of the producer with this transactional id, in all
                its partitions. The producer is fenced until it restarts.

                With `--topic`, `--partition` and `--start-offset`, the command aborts a transaction in this partition
                only. Use that for a hanging transaction, which `topics producers` shows and `transactions list` does
                not. Such a transaction holds up readers of committed records. **The transaction's records in this
                partition are lost.** A running producer may still commit the other partitions.
                """)
public final class TransactionsAbortCommand extends ClientCommand {
    @Parameter(
            names = "--topic",
            order = 1,
            placeholder = "NAME",
            description = "Instead of a producer: the topic in which a transaction hangs")
    private @Nullable String topic;

    @Parameter(names = "--partition", order = 2, placeholder = "N", description = "The partition, from 0")
    private @Nullable Integer partition;

    @Parameter(
            names = "--start-offset",
            order = 3,
            placeholder = "OFFSET",
            description = "Where the transaction begins there; 'topics producers' shows it")
    private @Nullable String start;

    @Override
    public ExitCode run(Invocation invocation) {
        String name = invocation.plain().next();
        invocation.plain().end();
        boolean hangs = topic != null || partition != null || start != null;
        if ((name != null) == hangs) {
            throw CliException.usage(
                    "give the transactional id of a producer, or --topic, --partition and --start-offset"
                            + " of a transaction that hangs; see 'gokafka help transactions abort'");
        }
        return name != null ? abort(invocation, name) : abortHanging(invocation);
    }

    private ExitCode abort(Invocation invocation, String name) {
        try (GokafkaClient client = connection.connect(invocation)) {
            boolean aborted = client.transactions().abort(name);
            output.showLine(
                    invocation.out(),
                    (aborted ? "aborted the transaction of " + name : name + " had no open transaction")
                            + "; the producer is refused until it starts anew",
                    json -> json.object()
                            .field("transactionalId", name)
                            .name("aborted")
                            .value(aborted)
                            .endObject());
        }
        return ExitCode.OK;
    }

    private ExitCode abortHanging(Invocation invocation) {
        if (topic == null || partition == null || start == null) {
            throw CliException.usage("--topic, --partition and --start-offset go together");
        }
        TopicPartition where =
                new TopicPartition(TargetOptions.checkedTopic(topic), Values.partition(partition.toString()));
        long offset = Values.offset("--start-offset", start);
        try (GokafkaClient client = connection.connect(invocation)) {
            client.transactions().abort(where, offset);
            output.showLine(
                    invocation.out(),
                    "aborted the transaction that began at offset " + offset + " of " + where,
                    json -> json.object()
                            .field("topic", where.topic())
                            .field("partition", where.partition())
                            .field("startOffset", offset)
                            .endObject());
        }
        return ExitCode.OK;
    }
}
