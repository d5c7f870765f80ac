/** Cluster links, which mirror the topics and state of another cluster. */
module io.gokafka.feature.links {
    requires io.gokafka.feature.contract;
    requires io.gokafka.kernel;
    requires io.gokafka.registry.client;
    requires static org.jspecify;

    provides io.gokafka.broker.metadata.MetadataPart with
            io.gokafka.broker.feature.links.metadata.LinksPart;
    provides io.gokafka.broker.extension.BrokerFeature with
            io.gokafka.broker.feature.links.LinksFeature;
}
