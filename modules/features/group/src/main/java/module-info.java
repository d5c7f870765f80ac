/** Consumer groups, the membership of share groups, and committed offsets. */
@SuppressWarnings("module") // the modules named below are compiled after this one
module io.gokafka.feature.group {
    requires com.google.re2j;
    requires io.gokafka.coordinator;
    requires io.gokafka.feature.contract;
    requires io.gokafka.kernel;
    requires static org.jspecify;

    exports io.gokafka.broker.feature.group to
            io.gokafka.broker;
}
