/** The console, metrics, the status and the log of incidents. */
@SuppressWarnings("module") // the modules named below are compiled after this one
module io.gokafka.feature.management {
    requires io.gokafka.console;
    requires io.gokafka.feature.contract;
    requires io.gokafka.kernel;
    requires java.logging;
    requires java.management;
    requires static org.jspecify;

    exports io.gokafka.broker.feature.management to
            io.gokafka.broker;

    // The kernel's Json reads the components of records.
    opens io.gokafka.broker.feature.management.console to
            io.gokafka.kernel;
    opens io.gokafka.broker.feature.management.survey to
            io.gokafka.kernel;
}
