package io.gokafka.cli.command.storage;

import com.beust.jcommander.Parameter;
import com.beust.jcommander.ParametersDelegate;
import io.gokafka.api.BrokerId;
import io.gokafka.api.LogId;
import io.gokafka.api.storage.StorageInspection;
import io.gokafka.broker.offline.LogName;
import io.gokafka.broker.offline.StoppedBroker;
import io.gokafka.cli.command.shared.Command;
import io.gokafka.cli.command.shared.Declaration;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.command.shared.OutputOptions;
import io.gokafka.cli.error.ExitCode;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

@Declaration(
        arguments = "DIR",
        summary = "show the contents of a stopped broker's data directory",
        examples = {
            "gokafka storage inspect ./data/node1",
            "gokafka storage inspect ./data/node1 --log orders-0 --segments"
        },
        details = """
                DIR is the broker's `data-dir`, which is not modified. Shows each log's indexes, offsets, last term,
                segments, size, vote and snapshot, along with any damaged logs that were
                [quarantined](docs/incidents/disks.md#corruption). If a log is unreadable, it prints the reason and exits
                with 1. `--segments` shows each segment's range and, with `storage=file`, its files. JSON output includes
                all of this, plus where each term starts.
                """)
public final class StorageInspectCommand implements Command {
    @Parameter(
            names = "--log",
            order = 1,
            placeholder = "NAME",
            description = "Show only this log: TOPIC-PARTITION or a log ID")
    private @Nullable String log;

    @Parameter(names = "--segments", order = 2, description = "Print one line per segment instead of one per log")
    private boolean segments;

    @ParametersDelegate
    private final StorageOptions storage = new StorageOptions();

    @ParametersDelegate
    private final OutputOptions output = new OutputOptions();

    @Override
    public ExitCode run(Invocation invocation) {
        try (StoppedBroker broker = StoppedBroker.toRead(StorageOptions.directory(invocation));
                StorageInspection inspection = storage.inspect(invocation, broker)) {
            List<LogId> ids = log == null
                    ? inspection.list().stream().sorted().toList()
                    : List.of(StorageOptions.log(log, inspection.list()));
            List<LogReport> logs =
                    ids.stream().map(id -> LogReport.of(id, inspection)).toList();
            Map<LogId, Path> kept = inspection.keptAside();
            output.show(
                    invocation.out(),
                    () -> segments ? LogViews.segments(logs) : LogViews.table(logs),
                    () -> json(broker, logs, kept));
            if (!output.isJson()) {
                kept.forEach((id, place) -> invocation
                        .out()
                        .line("a damaged log of " + LogName.of(id).shortName() + " was quarantined in " + place));
                broker.storagesSetAside()
                        .forEach(place -> invocation
                                .out()
                                .line("an entire damaged storage directory was quarantined in " + place));
            }
            return logs.stream().anyMatch(report -> report.problem().isPresent()) ? ExitCode.FAILED : ExitCode.OK;
        }
    }

    private record StorageJson(
            BrokerId broker,
            String cluster,
            String storage,
            Path folder,
            List<Object> logs,
            List<QuarantinedJson> setAside,
            List<Path> storagesSetAside) {}

    private record QuarantinedJson(String log, Path place) {}

    private static StorageJson json(StoppedBroker broker, List<LogReport> logs, Map<LogId, Path> kept) {
        return new StorageJson(
                broker.id(),
                broker.clusterId(),
                broker.storage(),
                broker.storageFolder(),
                logs.stream().map(LogJson::of).toList(),
                kept.entrySet().stream()
                        .map(each -> new QuarantinedJson(each.getKey().value(), each.getValue()))
                        .toList(),
                broker.storagesSetAside());
    }
}
