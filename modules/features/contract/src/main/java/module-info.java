/** The contracts between features: the services that one offers to others, and the state that they transfer to another cluster. */
module io.gokafka.feature.contract {
    requires io.gokafka.kernel;
    requires static org.jspecify;

    exports io.gokafka.broker.feature.contract;
    exports io.gokafka.broker.transfer;
}
