/** The runtime of coordinators: replicated state in the partitions of an internal topic. A library for features. */
@SuppressWarnings("module") // the modules named below are compiled after this one
module io.gokafka.coordinator {
    requires io.gokafka.kernel;
    requires static org.jspecify;

    exports io.gokafka.broker.coordinator to
            io.gokafka.broker,
            io.gokafka.feature.group,
            io.gokafka.feature.share,
            io.gokafka.feature.transaction;
}
