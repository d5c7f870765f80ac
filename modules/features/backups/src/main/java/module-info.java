/** Backups of a running cluster in an object store, and restores. */
@SuppressWarnings("module") // the modules named below are compiled after this one
module io.gokafka.feature.backups {
    requires io.gokafka.feature.contract;
    requires io.gokafka.kernel;
    requires static org.jspecify;

    exports io.gokafka.broker.feature.backups to
            io.gokafka.broker;
}
