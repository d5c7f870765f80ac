/** The HTTP server of the health routes, the console, the metrics and the schema registry. No API for programs. */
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
