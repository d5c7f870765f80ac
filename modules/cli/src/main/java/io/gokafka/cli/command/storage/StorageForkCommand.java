package io.gokafka.cli.command.storage;

import com.beust.jcommander.Parameter;
import io.gokafka.api.BrokerId;
import io.gokafka.api.HostPort;
import io.gokafka.broker.offline.Fork;
import io.gokafka.broker.offline.StoppedBroker;
import io.gokafka.cli.command.shared.Command;
import io.gokafka.cli.command.shared.Declaration;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.error.CliException;
import io.gokafka.cli.error.ExitCode;
import java.util.HashMap;
import java.util.Map;

@Declaration(
        arguments = "DIR",
        summary = "make copies of data directories a cluster of their own",
        examples =
                "gokafka storage fork ./copy/node1 --raft-peers node1@test1:19092,node2@test2:19092,node3@test3:19092",
        details = """
                The command is for a restore drill, or a test cluster with real data. DIR is a copy, and becomes [a
                member of a new cluster](docs/operations/copy-a-cluster.md#run-a-copy-beside-its-original). After a start, the
                copy cannot return to the original cluster. Run the same command on the copy of each broker, as the
                broker's user. Then start the copies. Copies with the same `--name` get the same cluster id.
                """)
public final class StorageForkCommand implements Command {
    @Parameter(
            names = "--name",
            order = 1,
            placeholder = "NAME",
            description = "The name of the new cluster, the same for all copies (default copy)")
    private String name = "copy";

    @Parameter(
            names = "--raft-peers",
            order = 2,
            placeholder = "LIST",
            description = "The raft addresses of all copies: ID@HOST:PORT,...")
    private String peers = "";

    @Override
    public ExitCode run(Invocation invocation) {
        Map<BrokerId, HostPort> addresses = addresses();
        try (StoppedBroker copy = StoppedBroker.toChange(StorageOptions.directory(invocation))) {
            Fork.apply(copy, name, addresses);
            invocation
                    .out()
                    .line("this copy of broker " + copy.id() + " belongs to the new cluster " + copy.clusterId()
                            + ". Run the same command on each other copy, then start the copies");
        }
        return ExitCode.OK;
    }

    private Map<BrokerId, HostPort> addresses() {
        Map<BrokerId, HostPort> addresses = new HashMap<>();
        for (String peer : peers.isBlank() ? new String[0] : peers.split(",", -1)) {
            String[] parts = peer.strip().split("@", 2);
            try {
                HostPort address = HostPort.parse(parts.length == 2 ? parts[1] : "");
                if (addresses.containsValue(address) || addresses.put(new BrokerId(parts[0]), address) != null) {
                    throw CliException.usage("--raft-peers: '" + peer + "' repeats an id or an address");
                }
            } catch (IllegalArgumentException _) {
                throw CliException.usage("--raft-peers: '" + peer + "' is not ID@HOST:PORT");
            }
        }
        return addresses;
    }
}
