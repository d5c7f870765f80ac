/** The schema registry, and its REST API. */
@SuppressWarnings("module") // the modules named below are compiled after this one
module io.gokafka.feature.schema {
    requires io.gokafka.feature.contract;
    requires io.gokafka.kernel;
    requires static org.jspecify;

    exports io.gokafka.broker.feature.schema to
            io.gokafka.broker;

    // The kernel's Json reads the components of records.
    opens io.gokafka.broker.feature.schema.rest to
            io.gokafka.kernel;
}
