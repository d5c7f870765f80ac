/**
 * A broker's JGroups channel, which both consensus plugins use for discovery, failure detection and messaging, and the settings and threads
 * that they share. See {@code docs/development/consensus.md}.
 */
module io.gokafka.consensus.stack {
    requires transitive io.gokafka.api;
    requires io.gokafka.common;
    requires transitive io.gokafka.raft;
    requires java.logging; // JGroups logs to it
    requires transitive org.jgroups;
    requires static org.jspecify;

    exports io.gokafka.consensus.stack;

    // JGroups uses reflection to instantiate headers and to read the annotations of protocols.
    opens io.gokafka.consensus.stack to
            org.jgroups;
}
