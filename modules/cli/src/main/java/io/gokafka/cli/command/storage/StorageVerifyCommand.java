package io.gokafka.cli.command.storage;

import com.beust.jcommander.Parameter;
import com.beust.jcommander.ParametersDelegate;
import io.gokafka.api.LogId;
import io.gokafka.api.storage.CorruptLogException;
import io.gokafka.api.storage.Finding;
import io.gokafka.api.storage.StorageInspection;
import io.gokafka.broker.offline.Folders;
import io.gokafka.broker.offline.StoppedBroker;
import io.gokafka.broker.offline.Verification;
import io.gokafka.cli.command.shared.Command;
import io.gokafka.cli.command.shared.Declaration;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.command.shared.OutputOptions;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.cli.io.Terminal;
import io.gokafka.cli.text.Progress;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

@Declaration(
        arguments = "DIR",
        summary = "check all of a stopped broker's data for damage",
        examples = "gokafka storage verify ./data/node1",
        details = """
                DIR is the broker's `data-dir`, which is not modified. Checks each batch's checksum, the order of indexes,
                offsets and terms, and the index files, manifests, votes and snapshots. Each finding shows its log, file,
                position, index and offset, and is classified as [`damaged` or
                `crash`](docs/incidents/disks.md#tools-for-a-stopped-broker). Exits with 1 if any finding is `damaged`.
                All findings are counted, but at most 1000 are listed. Crash remnants do not count as damage, because the
                broker cleans them up on its next start.
                """)
public final class StorageVerifyCommand implements Command {
    @Parameter(
            names = "--log",
            order = 1,
            placeholder = "NAME",
            description = "Check only this log: TOPIC-PARTITION or a log ID")
    private @Nullable String log;

    @ParametersDelegate
    private final StorageOptions storage = new StorageOptions();

    @ParametersDelegate
    private final OutputOptions output = new OutputOptions();

    @Override
    public ExitCode run(Invocation invocation) throws IOException {
        Progress progress = new Progress(invocation.err(), Terminal.errorIsTerminal(), System::nanoTime);
        try (StoppedBroker broker = StoppedBroker.toRead(StorageOptions.directory(invocation))) {
            Findings findings = new Findings(progress, Folders.size(broker.storageFolder()));
            verify(invocation, broker, findings);
            progress.end();
            output.showLine(invocation.out(), findings.text(), () -> findings.json(broker));
            return findings.damaged() > 0 ? ExitCode.FAILED : ExitCode.OK;
        } finally {
            progress.end();
        }
    }

    private void verify(Invocation invocation, StoppedBroker broker, Findings findings) {
        try (StorageInspection inspection = storage.inspect(invocation, broker)) {
            Verification verification = new Verification(inspection, findings);
            if (log == null) {
                verification.shared();
            }
            List<LogId> ids = log == null
                    ? inspection.list().stream().sorted().toList()
                    : List.of(StorageOptions.log(log, inspection.list()));
            verification.logs(ids);
        } catch (CorruptLogException e) {
            // The storage is too corrupt to be opened at all.
            findings.found(Optional.empty(), Finding.damaged(broker.storageFolder(), String.valueOf(e.getMessage())));
        }
    }
}
