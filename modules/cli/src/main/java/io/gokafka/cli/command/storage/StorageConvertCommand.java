package io.gokafka.cli.command.storage;

import com.beust.jcommander.Parameter;
import com.beust.jcommander.ParametersDelegate;
import io.gokafka.api.BrokerId;
import io.gokafka.api.config.Settings;
import io.gokafka.api.storage.LogConfig;
import io.gokafka.api.storage.StorageContext;
import io.gokafka.api.storage.StorageProvider;
import io.gokafka.broker.config.LogKeys;
import io.gokafka.broker.offline.Conversion;
import io.gokafka.broker.offline.Folders;
import io.gokafka.broker.offline.FormatConversion;
import io.gokafka.broker.offline.StoppedBroker;
import io.gokafka.cli.command.shared.Command;
import io.gokafka.cli.command.shared.Declaration;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.command.shared.OutputOptions;
import io.gokafka.cli.error.CliException;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.cli.io.Terminal;
import io.gokafka.cli.text.Amounts;
import io.gokafka.cli.text.Progress;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

@Declaration(
        arguments = "DIR",
        summary = "convert a stopped broker's data to another storage engine",
        examples = "gokafka storage convert --from file --to rocksdb ./data/node1",
        details = """
                DIR is the broker's `data-dir`, and `--to` is required. [Converts the data to another storage
                engine](docs/operations/storage.md#change-the-storage-plugin), then reads it all back to verify it.
                You can safely interrupt or kill the command and rerun it to resume; the broker uses the old data until
                the conversion is complete. The old data is kept alongside the new until you pass `--delete-source`.
                With the current engine as `--to`, the command converts [an outdated
                format](docs/operations/storage.md#the-legacy-rocksdb-layout) in place, as the next startup would.
                """)
public final class StorageConvertCommand implements Command {
    @Parameter(
            names = "--from",
            order = 1,
            placeholder = "NAME",
            description = "Storage engine that wrote the data (default: the one recorded in the directory)")
    private @Nullable String from;

    @Parameter(names = "--to", order = 2, placeholder = "NAME", description = "Storage engine to convert to")
    private @Nullable String to;

    @Parameter(
            names = "--delete-source",
            order = 3,
            description = "Delete the old data after converting, including any left by earlier conversions")
    private boolean deleteSource;

    @ParametersDelegate
    private final StorageOptions storage = new StorageOptions();

    @ParametersDelegate
    private final OutputOptions output = new OutputOptions();

    @Override
    public ExitCode run(Invocation invocation) throws IOException {
        String target = to;
        if (target == null) {
            throw CliException.usage("--to is required; specify the storage engine to convert to, such as rocksdb");
        }
        Progress progress = new Progress(invocation.err(), Terminal.errorIsTerminal(), System::nanoTime);
        try (StoppedBroker broker = StoppedBroker.toChange(StorageOptions.directory(invocation))) {
            StorageProvider toProvider = storage.provider(invocation, target);
            long total = Folders.size(broker.storageFolder());
            ConversionProgress listener = new ConversionProgress(progress, total);
            if (from != null && !from.equals(broker.storage()) && !target.equals(broker.storage())) {
                throw CliException.usage(
                        "--from: the data was written by storage=" + broker.storage() + ", not " + from);
            }
            String done = target.equals(broker.storage())
                    ? convertFormat(invocation, broker, toProvider, progress)
                    : convert(invocation, broker, toProvider, listener);
            String rest = deleteSource ? deleted(Conversion.deleteOld(broker, listener)) : "";
            progress.end();
            output.showLine(
                    invocation.out(),
                    done + rest,
                    () -> new ConvertedJson(broker.id(), broker.storage(), broker.storageFolder()));
            return ExitCode.OK;
        } finally {
            progress.end();
        }
    }

    private String convertFormat(
            Invocation invocation, StoppedBroker broker, StorageProvider provider, Progress progress)
            throws IOException {
        StorageContext context = storage.context(invocation, broker);
        if (!provider.needsConversion(context)) {
            if (provider.name().equals(from)) {
                throw CliException.usage("--from and --to are both '" + from + "'; there is nothing to convert");
            }
            return "broker '" + broker.id() + "' already uses storage=" + provider.name();
        }
        long total = Folders.size(context.directory());
        StringBuilder result = new StringBuilder(
                "converted " + context.directory() + " to the current format and verified the result");
        provider.convert(context, done -> progress.update("convert", (long) (done * total), total))
                .forEach((log, how) -> result.append('\n').append(FormatConversion.describeCorrupt(log, how)));
        return result.toString();
    }

    private String convert(
            Invocation invocation, StoppedBroker broker, StorageProvider toProvider, ConversionProgress listener)
            throws IOException {
        storage.checkConverted(invocation, broker);
        StorageProvider fromProvider = storage.provider(invocation, broker.storage());
        Settings settings = storage.settings(invocation, fromProvider, toProvider);
        LogConfig config = new LogConfig(settings.get(LogKeys.SEGMENT_BYTES), settings.get(LogKeys.SEGMENT_AGE));
        Conversion.Result result = new Conversion(broker, fromProvider, toProvider, settings, config, listener).run();
        return "converted " + Amounts.plural(result.logs(), "log") + ", " + Amounts.bytes(result.bytes())
                + ", from " + fromProvider.name() + " to " + toProvider.name()
                + ", and verified the result\nnow set storage=" + toProvider.name()
                + " in the broker's configuration (or leave it unset) and start the broker\n"
                + (deleteSource
                        ? ""
                        : "the old data is kept in " + result.oldFolder()
                                + "; once the broker runs correctly, delete it manually or rerun this command with --delete-source");
    }

    private static String deleted(int folders) {
        return folders == 0
                ? ""
                : "\ndeleted " + folders + (folders == 1 ? " directory" : " directories") + " of old data";
    }

    private record ConvertedJson(BrokerId broker, String storage, Path folder) {}
}
