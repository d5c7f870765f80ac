/**
 * What a broker needs before it has a cluster: settings, clocks, the data directory's own files, and small utilities. It knows nothing
 * about partitions or metadata.
 */
module io.gokafka.support {
    requires transitive io.gokafka.api;
    requires transitive io.gokafka.common;
    requires static org.jspecify;

    // Released API, which programs read through io.gokafka.broker.
    exports io.gokafka.broker.config;

    // Not an API for programs, so these packages may change in any version.
    exports io.gokafka.broker.clock;
    exports io.gokafka.broker.codec;
    exports io.gokafka.broker.datadir;
    exports io.gokafka.broker.limit;
    exports io.gokafka.broker.service;
    exports io.gokafka.broker.text;
    exports io.gokafka.broker.thread;
}
