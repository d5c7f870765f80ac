/** Tiered storage: moves old records to the object store, and reads them from there. */
@SuppressWarnings("module") // the modules named below are compiled after this one
module io.gokafka.feature.tiering {
    requires io.gokafka.feature.contract;
    requires io.gokafka.kernel;
    requires static org.jspecify;

    exports io.gokafka.broker.feature.tiering to
            io.gokafka.broker;
}
