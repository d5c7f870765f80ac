/** The REST API, through which applications produce records and work on jobs over plain HTTP. */
module io.gokafka.feature.rest {
    requires com.google.gson;
    requires io.gokafka.feature.contract;
    requires io.gokafka.kernel;
    requires static org.jspecify;

    // Gson reads the components of records.
    opens io.gokafka.broker.feature.rest to
            com.google.gson;

    provides io.gokafka.broker.extension.BrokerFeature with
            io.gokafka.broker.feature.rest.RestFeature;
}
