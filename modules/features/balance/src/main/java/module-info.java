/** Balance, repair and draining of brokers. */
@SuppressWarnings("module") // the modules named below are compiled after this one
module io.gokafka.feature.balance {
    requires io.gokafka.feature.contract;
    requires io.gokafka.kernel;
    requires static org.jspecify;

    exports io.gokafka.broker.feature.balance to
            io.gokafka.broker;
}
