/**
 * Two consensus plugins on one JGroups channel a broker, which gives membership, failure detection and messages. {@code jgroups}, also called {@code builtin}, runs
 * the Raft groups of {@code io.gokafka.raft}, and {@code jgroups-raft} runs those of the library JGroups-raft; see {@code docs/development/consensus.md}.
 *
 * <p>Nothing is exported: the broker finds each provider by its name.
 */
module io.gokafka.consensus.jgroups {
    requires io.gokafka.api;
    requires io.gokafka.raft;
    requires java.logging; // JGroups logs to it; its loggers are made quiet here
    requires org.jgroups;
    requires org.jgroups.raft;
    requires static org.jspecify;

    // JGroups makes headers and reads the annotations of protocols by reflection.
    opens io.gokafka.consensus.jgroups.stack to
            org.jgroups,
            org.jgroups.raft;

    provides io.gokafka.api.consensus.ConsensusProvider with
            io.gokafka.consensus.jgroups.JGroupsConsensusProvider,
            io.gokafka.consensus.jgroups.library.JGroupsRaftProvider;
}
