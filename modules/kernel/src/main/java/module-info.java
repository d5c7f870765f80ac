/**
 * The kernel: partitions, the cluster's metadata, requests and security. The kernel serves records without any feature, and knows plugins by
 * their SPIs alone.
 *
 * <p>A record's way in: {@code request.ProduceHandler}, {@code partition.write.PartitionWriter}, {@code partition.replica.Replica}, then consensus and
 * storage behind their SPIs. Its way out: {@code request.FetchHandler}, {@code partition.read.PartitionReader}.
 */
module io.gokafka.kernel {
    requires transitive io.gokafka.api;
    requires transitive io.gokafka.common;
    requires transitive io.gokafka.http;
    requires transitive io.gokafka.support;
    requires com.nimbusds.jose.jwt; // tokens of OAUTHBEARER
    requires java.management;
    requires jdk.management; // spare carriers while the disk is stalled
    requires static org.jspecify;

    // Released API, which programs read through io.gokafka.broker.
    exports io.gokafka.broker.offline;

    // No API for programs: these packages may change in any version. docs/development/features.md lists the types that
    // features may use.
    exports io.gokafka.broker.disk;
    exports io.gokafka.broker.dynamic;
    exports io.gokafka.broker.extension;
    exports io.gokafka.broker.hosting;
    exports io.gokafka.broker.lifecycle;
    exports io.gokafka.broker.metadata;
    exports io.gokafka.broker.metadata.control;
    exports io.gokafka.broker.metadata.decision;
    exports io.gokafka.broker.partition;
    exports io.gokafka.broker.partition.read;
    exports io.gokafka.broker.partition.replica;
    exports io.gokafka.broker.partition.state;
    exports io.gokafka.broker.partition.write;
    exports io.gokafka.broker.peer;
    exports io.gokafka.broker.request;
    exports io.gokafka.broker.security;
    exports io.gokafka.broker.security.access;
    exports io.gokafka.broker.security.audit;
    exports io.gokafka.broker.security.login;
    exports io.gokafka.broker.security.quota;
    exports io.gokafka.broker.state;
    exports io.gokafka.broker.tier;
    exports io.gokafka.broker.topic;

    uses io.gokafka.broker.metadata.MetadataPart;
    uses io.gokafka.broker.topic.TopicSetting.Provider;
}
