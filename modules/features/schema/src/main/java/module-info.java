/** The schema registry, and its REST API. */
module io.gokafka.feature.schema {
    requires io.gokafka.feature.contract;
    requires io.gokafka.kernel;
    requires io.gokafka.registry.client;
    requires static org.jspecify;

    // Gson reads the components of records.
    opens io.gokafka.broker.feature.schema.rest to
            com.google.gson;

    provides io.gokafka.broker.extension.BrokerFeature with
            io.gokafka.broker.feature.schema.SchemaFeature;
}
