/** Links, which copy the topics and the state of another cluster. */
@SuppressWarnings("module") // the modules named below are compiled after this one
module io.gokafka.feature.links {
    requires io.gokafka.feature.contract;
    requires io.gokafka.kernel;
    requires static org.jspecify;

    exports io.gokafka.broker.feature.links to
            io.gokafka.broker;
}
