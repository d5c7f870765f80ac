/**
 * The consensus plugin {@code builtin}, whose stored name is {@code jgroups}. None of it runs in a default cluster. The engine,
 * {@code io.gokafka.raft.builtin}, knows neither sockets nor files. See {@code docs/development/consensus.md}.
 *
 * <p>Nothing is exported: the broker finds the provider by its name.
 */
module io.gokafka.consensus.builtin {
    requires io.gokafka.api;
    requires io.gokafka.common;
    requires io.gokafka.consensus.stack;
    requires io.gokafka.raft;
    requires org.jgroups;
    requires static org.jspecify;

    // JGroups uses reflection to read the annotations of protocols.
    opens io.gokafka.consensus.builtin to
            org.jgroups;

    provides io.gokafka.api.consensus.ConsensusProvider with
            io.gokafka.consensus.builtin.BuiltinProvider;
}
