package io.gokafka.cli.command;

import io.gokafka.broker.offline.Rejoin;
import io.gokafka.broker.offline.StoppedBroker;
import io.gokafka.cli.error.ExitCode;
import java.nio.file.Path;

/** Sets a stopped broker's data aside, so that the broker returns as one with an empty disk. */
final class StorageRejoinCommand implements Command {
    @Override
    public ExitCode run(Invocation invocation) {
        try (StoppedBroker broker = StoppedBroker.toChange(StorageOptions.directory(invocation))) {
            Path place = Rejoin.apply(broker);
            invocation
                    .out()
                    .line("the data of broker " + broker.id() + " is set aside in " + place
                            + ", which is a whole data directory.");
            invocation
                    .out()
                    .line(
                            "Start the broker with its cluster's --join-addr. The broker then copies its replicas from the leaders.");
        }
        return ExitCode.OK;
    }
}
