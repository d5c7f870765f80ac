/** The limits that an operator sets for a topic prefix. */
module io.gokafka.feature.prefix {
    requires io.gokafka.feature.contract;
    requires io.gokafka.kernel;
    requires static org.jspecify;

    provides io.gokafka.broker.metadata.MetadataPart with
            io.gokafka.broker.feature.prefix.PrefixPart;
    provides io.gokafka.broker.extension.BrokerFeature with
            io.gokafka.broker.feature.prefix.PrefixFeature;
}
