/**
 * Two consensus plugins that use one JGroups channel per broker for membership, failure detection and messaging. {@code jgroups}, also
 * called {@code builtin}, runs the Raft groups of {@code io.gokafka.raft}, and {@code jgroups-raft} runs those of the JGroups-raft library.
 * See {@code docs/development/consensus.md}.
 *
 * <p>Nothing is exported: the broker finds each provider by its name.
 */
module io.gokafka.consensus.jgroups {
    requires io.gokafka.api;
    requires io.gokafka.common;
    requires io.gokafka.raft;
    requires java.logging; // JGroups logs to it; its loggers are made quiet here
    requires org.jgroups;
    requires org.jgroups.raft;
    requires static org.jspecify;

    // JGroups uses reflection to instantiate headers and to read the annotations of protocols.
    opens io.gokafka.consensus.jgroups.stack to
            org.jgroups,
            org.jgroups.raft;

    provides io.gokafka.api.consensus.ConsensusProvider with
            io.gokafka.consensus.jgroups.JGroupsConsensusProvider,
            io.gokafka.consensus.jgroups.library.JGroupsRaftProvider;
}
