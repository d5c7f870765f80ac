/** The console, metrics, cluster status and the incident log. */
module io.gokafka.feature.management {
    requires io.gokafka.console;
    requires io.gokafka.feature.contract;
    requires io.gokafka.kernel;
    requires io.gokafka.admin;
    requires java.logging;
    requires java.management;
    requires static org.jspecify;

    // Gson reads the components of records.
    opens io.gokafka.broker.feature.management.console to
            com.google.gson;
    opens io.gokafka.broker.feature.management.stats to
            com.google.gson;

    provides io.gokafka.broker.extension.BrokerFeature with
            io.gokafka.broker.feature.management.ManagementFeature;
}
