package io.gokafka.simulation.cluster;

import io.gokafka.api.consensus.ConsensusContext;
import io.gokafka.broker.datadir.Identity;
import io.gokafka.broker.datadir.IdentityFile;
import io.gokafka.simulation.invariant.Violation;
import io.gokafka.simulation.runtime.EventLoop;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;

/** The rule that no broker takes part in one cluster while the disk of any machine belongs to another cluster. */
record OneCluster(Cluster cluster) {
    void check(ConsensusContext starting) {
        for (Machine machine : cluster.machines()) {
            clusterOf(machine)
                    .filter(id -> !id.equals(starting.clusterId()))
                    .ifPresent(other -> EventLoop.current()
                            .fail(new Violation("two clusters: " + starting.self() + " is in " + starting.clusterId()
                                    + ", and " + machine + " in " + other)));
        }
    }

    /** The cluster that a machine's disk belongs to. */
    static Optional<String> clusterOf(Machine machine) {
        try {
            return IdentityFile.read(machine.dataDirectory().resolve("broker.properties"))
                    .map(Identity::clusterId);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
