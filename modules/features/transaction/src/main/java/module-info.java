/** Transactions: their coordinator and their markers. */
@SuppressWarnings("module") // the modules named below are compiled after this one
module io.gokafka.feature.transaction {
    requires io.gokafka.coordinator;
    requires io.gokafka.feature.contract;
    requires io.gokafka.kernel;
    requires static org.jspecify;

    exports io.gokafka.broker.feature.transaction to
            io.gokafka.broker;
}
