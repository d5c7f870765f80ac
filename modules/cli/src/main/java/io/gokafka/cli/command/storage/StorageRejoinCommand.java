package io.gokafka.cli.command.storage;

import com.beust.jcommander.Parameter;
import com.beust.jcommander.ParametersDelegate;
import io.gokafka.api.LogId;
import io.gokafka.api.config.Settings;
import io.gokafka.api.storage.StorageContext;
import io.gokafka.api.storage.StorageInspection;
import io.gokafka.api.storage.StorageProvider;
import io.gokafka.api.storage.StorageUse;
import io.gokafka.broker.offline.Rejoin;
import io.gokafka.broker.offline.StoppedBroker;
import io.gokafka.cli.command.shared.Command;
import io.gokafka.cli.command.shared.Declaration;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.error.ExitCode;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;

@Declaration(
        arguments = "DIR",
        summary = "quarantine a stopped broker's data so that it rejoins empty",
        examples = "gokafka storage rejoin ./data/node1",
        details = """
                Use this for a data directory that is fenced or was rolled back to an earlier state. It quarantines all
                data so that the broker [rejoins as if its disk were empty](docs/incidents/refused-disk.md#rejoin).
                Nothing is deleted, so the disk needs room for a second copy. Run it as the broker's user, on one broker
                at a time, while the other brokers are healthy.
                """)
public final class StorageRejoinCommand implements Command {
    @Parameter(
            names = "--keep-only-replicas",
            order = 1,
            description = "Keep serving partitions that have no other replica")
    private boolean keepsOnlyReplicas;

    @ParametersDelegate
    private final StorageOptions storage = new StorageOptions();

    @Override
    public ExitCode run(Invocation invocation) {
        try (StoppedBroker broker = StoppedBroker.toChange(StorageOptions.directory(invocation))) {
            Path place = keepsOnlyReplicas ? keepOnlyReplicas(invocation, broker) : Rejoin.apply(broker);
            invocation
                    .out()
                    .line("the data of broker " + broker.id() + " is now quarantined in " + place
                            + ", which is a complete data directory.");
            invocation
                    .out()
                    .line(
                            "Start the broker with its cluster's --join-addr. It will then copy its replicas from the leaders.");
        }
        return ExitCode.OK;
    }

    private Path keepOnlyReplicas(Invocation invocation, StoppedBroker broker) {
        storage.checkConverted(invocation, broker);
        List<LogId> logs;
        try (StorageInspection inspection = storage.inspect(invocation, broker)) {
            logs = Rejoin.onlyReplicas(broker, inspection);
        }
        StorageProvider provider = storage.provider(invocation, broker.storage());
        Settings settings = storage.settings(invocation, provider);
        return logs.isEmpty()
                ? Rejoin.apply(broker)
                : Rejoin.applyKeeping(
                        broker,
                        logs,
                        folder -> provider.open(
                                new StorageContext(folder, settings, Clock.systemUTC()), StorageUse.SYNCED));
    }
}
