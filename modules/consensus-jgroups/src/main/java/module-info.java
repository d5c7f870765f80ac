/**
 * The default consensus plugin, {@code jgroups-raft}: the JGroups-raft library runs each group, behind guards that keep it safe. See
 * {@code docs/development/consensus-jgroups-raft.md}.
 *
 * <p>Nothing is exported: the broker finds the provider by its name.
 */
module io.gokafka.consensus.jgroups {
    requires io.gokafka.api;
    requires io.gokafka.common;
    requires io.gokafka.consensus.stack;
    requires io.gokafka.raft;
    requires org.jgroups;
    requires org.jgroups.raft;
    requires static org.jspecify;

    provides io.gokafka.api.consensus.ConsensusProvider with
            io.gokafka.consensus.jgroups.JGroupsRaftProvider;
}
