/**
 * gokafka's Raft: replicas of a group that replicate a partition's log, elect leaders, and decide what is committed. It knows neither
 * sockets nor files: messages go through a {@link io.gokafka.raft.replica.GroupTransport}, entries and votes are kept by the storage SPI.
 * See {@code docs/development/consensus.md}.
 */
module io.gokafka.raft {
    requires transitive io.gokafka.api;
    requires transitive io.gokafka.common;
    requires static org.jspecify;

    exports io.gokafka.raft;
    exports io.gokafka.raft.health;
    exports io.gokafka.raft.message;
    exports io.gokafka.raft.replica;
    exports io.gokafka.raft.rules;
}
