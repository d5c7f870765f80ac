/**
 * The Raft code that both consensus plugins share: voting and quorum rules, the failure detector, the threads that run the groups, fsync
 * scheduling, catch-up limits and unclean elections. It knows neither sockets nor files. See {@code docs/development/consensus.md}.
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
