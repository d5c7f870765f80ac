package io.gokafka.cli.command;

import io.gokafka.cli.args.Flag;
import io.gokafka.cli.args.FlagAlias;
import io.gokafka.cli.args.FlagAliases;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Maps the flags of kafka-topics, kafka-console-producer, kcat and rpk to ours. */
final class FlagAliasTable {
    private static final String RECORDS = "produce consume";
    private static final String TOPICS = "topics";
    private static final String GROUPS = "groups";

    /**
     * A row of the table.
     *
     * @param commands the commands or nouns that it applies to; empty for all
     * @param names the alias's spellings
     * @param alias what it stands for
     */
    private record Row(String commands, String names, FlagAlias alias) {
        boolean isFor(String command) {
            return commands.isEmpty()
                    || Arrays.stream(commands.split(" "))
                            .map(name -> name.replace('/', ' '))
                            .anyMatch(name -> command.equals(name) || command.startsWith(name + " "));
        }
    }

    /** Later rows override earlier ones. */
    private static final List<Row> TABLE = List.of(
            same("", "-b --broker-list --brokers --bootstrap-servers", "--bootstrap-server"),
            same("", "-o --format", "--output"),
            pair("", "--json -J", "--output", "json"),
            other("", "--zookeeper", "gokafka has no ZooKeeper; use --bootstrap-server HOST:PORT"),
            same("", "--consumer.config --producer.config --consumer-config --producer-config", "--command-config"),
            other(
                    "users secure",
                    "--password",
                    "the password would be visible in the process list; use --password-file FILE, or - for standard input"),
            same("server join", "--override", "--set"),
            same(RECORDS, "-t", "--topic"),
            same(RECORDS + " topics groups", "-p", "--partition"),
            same("produce", "-k", "--key"),
            same("produce", "-K --key-delimiter", "--key-separator"),
            same("produce", "-H --header", "--headers"),
            same("produce", "-f -l", "--file"),
            same("produce", "--request-required-acks", "--acks"),
            other("produce", "--property --reader-property", "use --key-separator : for KEY:VALUE lines"),
            other("produce", "-Z", "use --tombstone with --key KEY, or with one key per line"),
            same("produce", "--schema", "--value-schema"),
            other("produce", "--schema-id --schema-key-id", "use --value-schema id:N or --key-schema id:N"),
            same("consume", "--use-schema-registry", "--decode"),
            same("consume", "--key-deserializer", "--key-format"),
            same("consume", "--value-deserializer", "--value-format"),
            same("consume", "-f", "--format"),
            same("consume", "-o --offset", "--from"),
            same("consume", "--tail", "--last"),
            same("consume", "--to", "--until"),
            new Row("apply", "-f --file", new FlagAlias.Argument()),
            same("consume", "-g --consumer-group", "--group"),
            same("consume", "-n -c --num", "--max-messages"),
            pair("consume", "--from-beginning", "--from", "beginning"),
            same("consume", "--isolation-level", "--isolation"),
            pair("consume", "--read-committed", "--isolation", "read_committed"),
            new Row("consume", "-e -q -u", new FlagAlias.Nothing()),
            other("consume", "-K --property --formatter-property", "use --format '%k:%v' to print keys and values"),
            other("consume", "--timeout-ms", "omit it, since consume stops at the current end of the log"),
            new Row(TOPICS, "-t --topic --name", new FlagAlias.Argument()),
            same("topics/create", "-p", "--partitions"),
            same("topics/create topics/alter", "-r", "--replication-factor"),
            same("topics/create topics/alter", "-c --set", "--config"),
            same("topics/alter", "-p", "--partitions"),
            same("topics/alter", "--add-config", "--config"),
            same("topics/delete-records", "-o --offset", "--before-offset"),
            new Row(GROUPS, "-g --group --name", new FlagAlias.Argument()),
            same("groups/reset groups/delete-offsets", "-t", "--topic"),
            pair("groups/reset", "--to-earliest", "--to", "beginning"),
            pair("groups/reset", "--to-latest", "--to", "end"),
            same("groups/reset", "--to-offset --to-datetime", "--to"),
            pair("groups/reset", "--to-current", "--shift-by", "0"),
            same("groups/reset", "--to-file", "--from-file"),
            same("groups/reset", "--to-group", "--from-group"),
            new Row("groups/reset", "--execute", new FlagAlias.Nothing()),
            new Row("transactions/describe", "--transactional-id --name", new FlagAlias.Argument()),
            same("transactions/abort", "-t", "--topic"),
            same("transactions/abort", "-p", "--partition"),
            new Row("brokers", "--id --broker --broker-id", new FlagAlias.Argument()));

    private FlagAliasTable() {}

    /** A command's aliases, except those for flags that it does not have. */
    static FlagAliases of(CommandSpec spec, List<Flag> flags) {
        List<String> known = flags.stream().map(Flag::name).toList();
        Map<String, FlagAlias> aliases = new HashMap<>();
        for (Row row : TABLE) {
            if (row.isFor(spec.name()) && fits(row.alias(), spec, known)) {
                Arrays.stream(row.names().split(" ")).forEach(name -> aliases.put(name, row.alias()));
            }
        }
        return new FlagAliases(aliases);
    }

    private static boolean fits(FlagAlias alias, CommandSpec spec, List<String> known) {
        return switch (alias) {
            case FlagAlias.Same(String flag) -> known.contains(flag);
            case FlagAlias.Pair(String flag, String _) -> known.contains(flag);
            case FlagAlias.Argument() -> !spec.arguments().isEmpty();
            case FlagAlias.Nothing(), FlagAlias.Other(String _) -> true;
        };
    }

    private static Row same(String commands, String names, String flag) {
        return new Row(commands, names, new FlagAlias.Same(flag));
    }

    private static Row pair(String commands, String names, String flag, String value) {
        return new Row(commands, names, new FlagAlias.Pair(flag, value));
    }

    private static Row other(String commands, String names, String advice) {
        return new Row(commands, names, new FlagAlias.Other(advice));
    }
}
