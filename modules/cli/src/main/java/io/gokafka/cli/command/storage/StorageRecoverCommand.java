package io.gokafka.cli.command.storage;

import com.beust.jcommander.Parameter;
import com.beust.jcommander.ParametersDelegate;
import io.gokafka.api.BrokerId;
import io.gokafka.api.HostPort;
import io.gokafka.api.config.Settings;
import io.gokafka.api.storage.LogConfig;
import io.gokafka.api.storage.StorageContext;
import io.gokafka.api.storage.StorageInspection;
import io.gokafka.api.storage.StorageProvider;
import io.gokafka.broker.config.LogKeys;
import io.gokafka.broker.offline.Recovery;
import io.gokafka.broker.offline.RecoveryOutlook;
import io.gokafka.broker.offline.StoppedBroker;
import io.gokafka.cli.command.shared.Command;
import io.gokafka.cli.command.shared.Declaration;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.command.shared.OutputOptions;
import io.gokafka.cli.error.CliException;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.common.text.TerminalText;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

@Declaration(
        arguments = "DIR",
        summary = "last resort: rebuild a cluster from the surviving brokers",
        examples = {
            "gokafka storage recover ./data/node1 # preview what may be lost",
            "gokafka storage recover ./data/node1 --accept-loss # only if a majority of brokers have permanently lost their data; cannot be undone"
        },
        details = """
                [Rebuilds the cluster from the survivors](docs/incidents/recovery.md) after a majority of brokers have
                permanently lost their data. Do not use it for brokers that are only down or unreachable: they rejoin
                automatically with no data loss, whereas this command would discard their newer records.

                DIR is the `data-dir` of a stopped survivor. Without `--accept-loss`, the command only shows what may be
                lost and exits with 2. A recovery cannot be undone, so copy DIR first. If it is interrupted, rerun it.
                Afterward, start the survivor as usual.

                To keep the data of several survivors, stop them all, export each one, and pass every export to each:

                    gokafka storage recover DIR --export node1.survivor
                    gokafka storage recover DIR --survivor node1.survivor --survivor node2.survivor --accept-loss
                """)
public final class StorageRecoverCommand implements Command {
    private static final int CONNECT_MILLIS = 2_000;

    /** Ten times the export of a broker with 100,000 partitions. */
    private static final long MAX_EXPORT_BYTES = 256L << 20;

    @Parameter(
            names = "--accept-loss",
            order = 1,
            description = "Perform the recovery and accept the listed losses; without it, nothing is changed")
    private boolean acceptLoss;

    @Parameter(
            names = "--export",
            order = 2,
            placeholder = "FILE",
            description =
                    "With several survivors: only export this broker's log end positions, for use with --survivor")
    private @Nullable Path export;

    @Parameter(
            names = "--survivor",
            order = 3,
            placeholder = "FILE",
            description = "With several survivors: a survivor's export file; repeat for each, including this broker")
    private List<String> survivors = new ArrayList<>();

    @Parameter(
            names = "--ignore-running",
            order = 4,
            description = "Recover even if something is listening on a lost broker's Raft address")
    private boolean ignoreRunning;

    @ParametersDelegate
    private final StorageOptions storage = new StorageOptions();

    @ParametersDelegate
    private final OutputOptions output = new OutputOptions();

    @Override
    public ExitCode run(Invocation invocation) throws IOException {
        Path directory = StorageOptions.directory(invocation);
        if (export != null) {
            return export(invocation, directory, export);
        }
        Map<Path, String> exports = readExports();
        try (StoppedBroker broker = acceptLoss ? StoppedBroker.toChange(directory) : StoppedBroker.toRead(directory)) {
            storage.checkRecoverable(invocation, broker);
            storage.checkConverted(invocation, broker);
            Recovery recovery;
            try (StorageInspection inspection = storage.inspect(invocation, broker)) {
                recovery = Recovery.plan(broker, inspection, exports);
            }
            return recover(invocation, broker, recovery);
        }
    }

    private ExitCode export(Invocation invocation, Path directory, Path file) throws IOException {
        if (acceptLoss || !survivors.isEmpty()) {
            throw CliException.usage("--export cannot be combined with --accept-loss or --survivor");
        }
        try (StoppedBroker broker = StoppedBroker.toRead(directory);
                StorageInspection inspection = storage.inspect(invocation, broker)) {
            storage.checkRecoverable(invocation, broker);
            storage.checkConverted(invocation, broker);
            Files.writeString(file, Recovery.export(broker, inspection));
            output.showLine(
                    invocation.out(),
                    "exported the state of broker " + broker.id() + " to " + file
                            + "; copy the file to every survivor and keep this broker stopped",
                    () -> new ExportJson(broker.id(), file));
        }
        return ExitCode.OK;
    }

    private Map<Path, String> readExports() throws IOException {
        Map<Path, String> exports = new LinkedHashMap<>();
        for (String name : survivors) {
            Path file = Path.of(name);
            if (!Files.isRegularFile(file) || Files.size(file) > MAX_EXPORT_BYTES) {
                throw CliException.usage(
                        "--survivor: '" + name + "' is not an export file; create one on each survivor with"
                                + " 'gokafka storage recover DIR --export FILE'");
            }
            exports.put(file, new String(Files.readAllBytes(file), StandardCharsets.UTF_8));
        }
        return exports;
    }

    private ExitCode recover(Invocation invocation, StoppedBroker broker, Recovery recovery) {
        RecoveryOutlook outlook = recovery.outlook();
        RecoveryViews views = new RecoveryViews(outlook, broker.id(), Instant.now());
        if (!output.isJson()) {
            invocation.out().line(TerminalText.printableLines(views.text()));
            invocation.out().flush();
        }
        boolean isNeeded = outlook.stage() != RecoveryOutlook.Stage.NOT_NEEDED;
        if (isNeeded && acceptLoss) {
            if (outlook.stage() == RecoveryOutlook.Stage.NEEDED && !ignoreRunning) {
                new TreeMap<>(outlook.lostRaftAddresses()).forEach(StorageRecoverCommand::rejectIfRunning);
            }
            apply(invocation, broker, recovery);
        }
        if (output.isJson() || (isNeeded && acceptLoss)) {
            output.showLine(invocation.out(), views.next(), () -> views.json(isNeeded && acceptLoss));
        }
        if (isNeeded && !acceptLoss) {
            throw CliException.usage(
                    "nothing was changed. If the other brokers are only down, start them and nothing will"
                            + " be lost. If their data is permanently gone, back up " + broker.path()
                            + " and rerun with --accept-loss");
        }
        return ExitCode.OK;
    }

    /** A running broker may still have its data, or be part of a majority that this machine cannot see. */
    private static void rejectIfRunning(BrokerId broker, HostPort raft) {
        try (Socket socket = new Socket(Proxy.NO_PROXY)) {
            socket.connect(new InetSocketAddress(raft.host(), raft.port()), CONNECT_MILLIS);
        } catch (IOException _) {
            return; // expected for a lost broker; only --accept-loss confirms that its data is gone
        }
        throw CliException.usage("nothing was changed: broker '" + broker
                + "' appears to be running, because its Raft address "
                + raft + " accepts connections. If it still has its data, stop it and include it with --export and"
                + " --survivor; see 'gokafka help storage recover'. If it has no data, stop it or pass"
                + " --ignore-running");
    }

    private void apply(Invocation invocation, StoppedBroker broker, Recovery recovery) {
        StorageProvider provider = storage.provider(invocation, broker.storage());
        Settings settings = storage.settings(invocation, provider);
        recovery.apply(
                () -> provider.open(new StorageContext(broker.storageFolder(), settings, Clock.systemUTC())),
                new LogConfig(settings.get(LogKeys.SEGMENT_BYTES), settings.get(LogKeys.SEGMENT_AGE)),
                Instant.now());
    }

    private record ExportJson(BrokerId broker, Path file) {}
}
