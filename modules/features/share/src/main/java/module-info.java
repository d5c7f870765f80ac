/** Share groups as work queues: deliveries, acknowledgements and dead letters. */
@SuppressWarnings("module") // the modules named below are compiled after this one
module io.gokafka.feature.share {
    requires io.gokafka.coordinator;
    requires io.gokafka.feature.contract;
    requires io.gokafka.kernel;
    requires static org.jspecify;

    exports io.gokafka.broker.feature.share to
            io.gokafka.broker;
}
