/** The HTTP server for health probes, the console, metrics and the schema registry. Not a public API. */
module io.gokafka.http {
    requires transitive io.gokafka.api;
    requires transitive io.gokafka.common;
    requires com.google.gson;
    requires io.gokafka.support;
    requires java.logging;
    requires org.eclipse.jetty.server;
    requires static org.jspecify;

    exports io.gokafka.broker.http;
}
