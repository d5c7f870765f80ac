/**
 * The Kafka wire protocol, for unmodified Kafka clients and for links that mirror from Kafka. Nothing depends on this plugin, so it
 * exports nothing.
 *
 * <p>The generated message classes of kafka-clients, which has no module descriptor, serve as the codec.
 */
module io.gokafka.transport.kafka {
    requires com.google.re2j; // transactional ID patterns
    requires io.gokafka.api;
    requires io.gokafka.common;
    requires java.security.sasl; // authenticating to a link's source
    requires kafka.clients;
    requires static org.jspecify;

    provides io.gokafka.api.source.SourceProvider with
            io.gokafka.transport.kafka.source.KafkaSourceProvider;
    provides io.gokafka.api.transport.TransportProvider with
            io.gokafka.transport.kafka.KafkaTransportProvider;
}
