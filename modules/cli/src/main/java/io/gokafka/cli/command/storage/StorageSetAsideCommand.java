package io.gokafka.cli.command.storage;

import com.beust.jcommander.Parameter;
import com.beust.jcommander.ParametersDelegate;
import io.gokafka.api.LogId;
import io.gokafka.broker.offline.LogName;
import io.gokafka.broker.offline.Rejoin;
import io.gokafka.broker.offline.SetAsideFolder;
import io.gokafka.broker.offline.SetAsideFolder.Item;
import io.gokafka.broker.offline.SetAsideFolder.Kind;
import io.gokafka.cli.command.shared.Command;
import io.gokafka.cli.command.shared.Declaration;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.command.shared.OutputOptions;
import io.gokafka.cli.error.CliException;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.cli.text.Amounts;
import io.gokafka.cli.text.RecordTemplate;
import io.gokafka.cli.text.Table;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

@Declaration(
        arguments = "DIR",
        summary = "list, read or delete quarantined data",
        examples = "gokafka storage set-aside ./data/node1",
        details = """
                DIR is the broker's `data-dir`. Lists [what the broker has
                quarantined](docs/incidents/refused-disk.md#quarantined-data), and works while the broker is running.
                `--restore` works only before the broker has rejoined.

                - `NAME.records` holds records that were truncated from a log. In almost all cases, they were never
                  acknowledged.
                - `NAME.orphan` marks a log whose topic is not in the metadata.
                - `NAME.directory` holds the data from before a `storage rejoin`.
                """)
public final class StorageSetAsideCommand implements Command {
    @Parameter(names = "--read", order = 1, placeholder = "NAME", description = "Print the records in this item")
    private @Nullable String read;

    @Parameter(
            names = "--delete",
            order = 2,
            placeholder = "NAME",
            description = "Permanently delete this item, or 'all' for every item")
    private @Nullable String delete;

    @Parameter(
            names = "--restore",
            order = 3,
            placeholder = "NAME",
            description = "Undo the 'storage rejoin' that created this item")
    private @Nullable String restore;

    @ParametersDelegate
    private final OutputOptions output = new OutputOptions();

    @Override
    public ExitCode run(Invocation invocation) {
        Path directory = StorageOptions.directory(invocation);
        if (Stream.of(read, delete, restore).filter(Objects::nonNull).count() > 1) {
            throw CliException.usage("--read, --delete and --restore are mutually exclusive");
        }
        SetAsideFolder folder = new SetAsideFolder(directory);
        List<Item> items = folder.list();
        if (items.isEmpty() && !Files.exists(directory.resolve("broker.properties"))) {
            throw CliException.usage(directory
                    + " is not a broker's data directory; specify the path from the broker's data-dir setting");
        }
        if (read != null) {
            read(invocation, directory, folder, named(read, items));
        } else if (restore != null) {
            Rejoin.undo(directory, named(restore, items).path());
            invocation.err().println("restored " + restore);
        } else if (delete != null) {
            (delete.equals("all") ? items : List.of(named(delete, items)))
                    .forEach(item -> delete(invocation, folder, item));
        } else {
            output.show(invocation.out(), () -> table(folder, items), () -> json(folder, items));
        }
        return ExitCode.OK;
    }

    private static Item named(String name, List<Item> items) {
        return items.stream()
                .filter(item -> item.name().equals(name))
                .findFirst()
                .orElseThrow(() -> CliException.failed(
                        "item '" + name + "' does not exist; run this command without flags to list the items"));
    }

    private void read(Invocation invocation, Path directory, SetAsideFolder folder, Item item) {
        LogId log = folder.logOf(item)
                .orElseThrow(
                        () -> CliException.failed("this item is a data directory. Read it with: gokafka storage dump "
                                + item.path() + " --records --log TOPIC-PARTITION"));
        if (item.kind() == Kind.ORPHAN) {
            throw CliException.failed(
                    "this log is still in the broker's storage. Stop the broker and run: gokafka storage dump "
                            + directory + " --records --log " + log);
        }
        BatchSink sink = new BatchSink(
                invocation.out(),
                LogName.of(log),
                output.isJson(),
                true,
                RecordTemplate.parse("offset,time,key,value"));
        folder.read(item, (batch, index) -> sink.batch(index, batch));
    }

    private static void delete(Invocation invocation, SetAsideFolder folder, Item item) {
        folder.delete(item);
        invocation
                .err()
                .println(
                        item.kind() == Kind.ORPHAN
                                ? "the running broker will delete the log of " + item.name() + " within seconds"
                                : "deleted " + item.name());
    }

    private static Table table(SetAsideFolder folder, List<Item> items) {
        Table table = Table.of("NAME", "LOG", "SINCE", "SIZE");
        items.forEach(item -> table.row(
                item.name(),
                folder.logOf(item).map(log -> LogName.of(log).shortName()).orElse("all"),
                item.time().truncatedTo(ChronoUnit.SECONDS),
                item.kind() == Kind.ORPHAN ? "-" : Amounts.bytes(item.bytes())));
        return table;
    }

    private record ItemJson(
            String name, String kind, @Nullable String log, String since, long bytes) {}

    private static List<ItemJson> json(SetAsideFolder folder, List<Item> items) {
        return items.stream()
                .map(item -> new ItemJson(
                        item.name(),
                        item.kind().name().toLowerCase(Locale.ROOT),
                        folder.logOf(item).map(LogId::value).orElse(null),
                        item.time().toString(),
                        item.bytes()))
                .toList();
    }
}
