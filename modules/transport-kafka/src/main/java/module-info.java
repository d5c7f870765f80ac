/**
 * The Kafka wire protocol, for unmodified Kafka clients and for links that copy from Kafka. A plugin: nothing depends on it, so nothing is exported.
 *
 * <p>Of kafka-clients, which comes without a module descriptor, the generated messages are used, as a codec.
 */
module io.gokafka.transport.kafka {
    requires com.google.re2j; // patterns of transactional ids
    requires io.gokafka.api;
    requires java.security.sasl; // logins at the source of a link
    requires kafka.clients;
    requires static org.jspecify;

    provides io.gokafka.api.source.SourceProvider with
            io.gokafka.transport.kafka.source.KafkaSourceProvider;
    provides io.gokafka.api.transport.TransportProvider with
            io.gokafka.transport.kafka.KafkaTransportProvider;
}
