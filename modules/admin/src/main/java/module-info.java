/** The administrative operations and the record search that the CLI and the console share, so that both behave the same. */
@SuppressWarnings("module") // the modules named below are compiled after this one
module io.gokafka.admin {
    requires com.google.gson;
    requires com.google.re2j;
    requires io.gokafka.kernel;
    requires static org.jspecify;

    exports io.gokafka.broker.admin to
            io.gokafka.cli,
            io.gokafka.feature.management;
    // Not qualified, because the console serializes these types to JSON by reflection.
    exports io.gokafka.broker.search;
}
