/**
 * Contract tests for plugin authors: a plugin passes by subclassing one contract with one factory method.
 *
 * <ul>
 *   <li>{@code io.gokafka.tck.storage}: the storage contracts, including those for crashes, and an in-memory storage;
 *   <li>{@code io.gokafka.tck.consensus}: the consensus contract;
 *   <li>{@code io.gokafka.tck.source}: the source contract, and an in-memory source;
 *   <li>{@code io.gokafka.tck.schema}: the contract of a schema format;
 *   <li>{@code io.gokafka.tck.transport}: the contract of a transport that has both ends.
 * </ul>
 *
 * <p>Packages are open for JUnit. {@code docs/development/writing-a-plugin.md} shows how a plugin uses it.
 */
module io.gokafka.tck {
    requires transitive io.gokafka.api;
    requires io.gokafka.common;
    requires io.gokafka.faultydisk;
    requires jdk.httpserver; // the mock of S3
    requires transitive org.junit.jupiter.api;
    requires static org.jspecify;

    exports io.gokafka.tck.consensus;
    exports io.gokafka.tck.objects;
    exports io.gokafka.tck.source;
    exports io.gokafka.tck.schema;
    exports io.gokafka.tck.storage;
    exports io.gokafka.tck.transport;

    opens io.gokafka.tck.consensus;
    opens io.gokafka.tck.objects;
    opens io.gokafka.tck.source;
    opens io.gokafka.tck.schema;
    opens io.gokafka.tck.storage;
    opens io.gokafka.tck.transport;
}
