/** Checks the batches of topics that demand schema ids. */
@SuppressWarnings("module") // the modules named below are compiled after this one
module io.gokafka.feature.validation {
    requires com.google.gson;
    requires io.gokafka.feature.contract;
    requires io.gokafka.kernel;
    requires static org.jspecify;

    exports io.gokafka.broker.feature.validation to
            io.gokafka.broker;
}
