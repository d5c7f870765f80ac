/**
 * Runs brokers on this machine: one in this process, a cluster of child processes, or the in-process clusters of {@code gokafka-test}.
 */
module io.gokafka.launcher {
    requires com.google.gson;
    requires transitive io.gokafka.broker;
    requires io.gokafka.common;
    requires transitive java.logging;
    requires java.management;
    requires jdk.management;
    requires static org.jspecify;

    exports io.gokafka.launcher.embedded;
    exports io.gokafka.launcher.local;
}
