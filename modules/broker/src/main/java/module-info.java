/**
 * The broker: what transports, storage and consensus have in common. It knows plugins by their SPI alone.
 *
 * <p>A record's way in: {@code request.ProduceHandler}, {@code partition.PartitionWriter}, {@code partition.Replica}, then consensus and
 * storage behind their SPIs. Its way out: {@code request.FetchHandler}, {@code partition.PartitionReader}.
 */
@SuppressWarnings("module") // the command line is compiled after this module
module io.gokafka.broker {
    requires transitive io.gokafka.api;
    requires com.google.gson;
    requires com.google.re2j; // patterns of topic names
    requires com.nimbusds.jose.jwt; // tokens of OAUTHBEARER
    requires io.gokafka.console;
    requires java.logging;
    requires java.management;
    requires java.net.http; // the schema registry beside a link's source
    requires jdk.management; // spare carriers while the disk is stalled
    requires org.eclipse.jetty.server; // the HTTP port
    requires static org.jspecify;

    exports io.gokafka.broker;
    exports io.gokafka.broker.config;
    exports io.gokafka.broker.offline;
    exports io.gokafka.broker.plugin;
    exports io.gokafka.broker.registry to
            io.gokafka.cli;
    exports io.gokafka.broker.search to
            io.gokafka.cli;

    uses io.gokafka.api.consensus.ConsensusProvider;
    uses io.gokafka.api.schema.SchemaFormat;
    uses io.gokafka.api.source.SourceProvider;
    uses io.gokafka.api.storage.StorageProvider;
    uses io.gokafka.api.transport.ClientTransportProvider;
    uses io.gokafka.api.transport.TransportProvider;
}
