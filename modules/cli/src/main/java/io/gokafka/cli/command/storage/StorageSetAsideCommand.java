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
import io.gokafka.cli.text.JsonWriter;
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
        summary = "list, read or delete set-aside (quarantined) data",
        examples = "gokafka storage set-aside ./data/node1",
        details = """
                DIR is the broker's `data-dir`. The command lists [what the broker has
                quarantined](docs/incidents/refused-disk.md#set-aside-data). The broker may run. `--restore` works only
                before the broker has joined again.

                - `NAME.records` has records that were cut off a log. Nearly always, nobody had acknowledged those
                  records.
                - `NAME.orphan` stands for a log whose topic the metadata does not know.
                - `NAME.directory` has the data from before a `storage rejoin`.
                """)
public final class StorageSetAsideCommand implements Command {
    @Parameter(names = "--read", order = 1, placeholder = "NAME", description = "Show the records of this item")
    private @Nullable String read;

    @Parameter(
            names = "--delete",
            order = 2,
            placeholder = "NAME",
            description = "Delete this item for good; 'all' deletes every item")
    private @Nullable String delete;

    @Parameter(
            names = "--restore",
            order = 3,
            placeholder = "NAME",
            description = "Take back the 'storage rejoin' that made this item")
    private @Nullable String restore;

    @ParametersDelegate
    private final OutputOptions output = new OutputOptions();

    @Override
    public ExitCode run(Invocation invocation) {
        Path directory = StorageOptions.directory(invocation);
        if (Stream.of(read, delete, restore).filter(Objects::nonNull).count() > 1) {
            throw CliException.usage("--read, --delete and --restore exclude each other");
        }
        SetAsideFolder folder = new SetAsideFolder(directory);
        List<Item> items = folder.list();
        if (items.isEmpty() && !Files.exists(directory.resolve("broker.properties"))) {
            throw CliException.usage(
                    directory + " is no data directory of a broker; give the folder that a broker's data-dir names");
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
            output.show(invocation.out(), () -> table(folder, items), json -> json(json, folder, items));
        }
        return ExitCode.OK;
    }

    private static Item named(String name, List<Item> items) {
        return items.stream()
                .filter(item -> item.name().equals(name))
                .findFirst()
                .orElseThrow(() -> CliException.failed(
                        "there is no item '" + name + "'; without a flag, this command lists the items"));
    }

    private void read(Invocation invocation, Path directory, SetAsideFolder folder, Item item) {
        LogId log = folder.logOf(item)
                .orElseThrow(
                        () -> CliException.failed("this item is a data directory. Read it by: gokafka storage dump "
                                + item.path() + " --records --log TOPIC-PARTITION"));
        if (item.kind() == Kind.ORPHAN) {
            throw CliException.failed(
                    "this log is still in the storage. Stop the broker, and run: gokafka storage dump " + directory
                            + " --records --log " + log);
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
                                ? "the running broker deletes the log of " + item.name() + " within seconds"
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

    private static void json(JsonWriter json, SetAsideFolder folder, List<Item> items) {
        json.array();
        items.forEach(item -> json.object()
                .field("name", item.name())
                .field("kind", item.kind().name().toLowerCase(Locale.ROOT))
                .field("log", folder.logOf(item).map(LogId::value).orElse(null))
                .field("since", item.time().toString())
                .field("bytes", item.bytes())
                .endObject());
        json.endArray();
    }
}
