/**
 * The complete broker: finds the plugins, and starts and stops the kernel with its features. A program that embeds a broker needs to
 * require only this module.
 */
module io.gokafka.broker {
    requires transitive io.gokafka.api;
    requires io.gokafka.common;
    requires transitive io.gokafka.kernel;
    requires io.gokafka.coordinator;
    requires io.gokafka.feature.backups;
    requires io.gokafka.feature.balance;
    requires io.gokafka.feature.group;
    requires io.gokafka.feature.links;
    requires io.gokafka.feature.management;
    requires io.gokafka.feature.prefix;
    requires io.gokafka.feature.rest;
    requires io.gokafka.feature.schedule;
    requires io.gokafka.feature.schema;
    requires io.gokafka.feature.share;
    requires io.gokafka.feature.tiering;
    requires io.gokafka.feature.transaction;
    requires io.gokafka.feature.validation;
    requires static org.jspecify;

    exports io.gokafka.broker;
    exports io.gokafka.broker.plugin;

    uses io.gokafka.api.consensus.ConsensusProvider;
    uses io.gokafka.api.objects.ObjectStoreProvider;
    uses io.gokafka.api.schema.SchemaFormat;
    uses io.gokafka.api.source.SourceProvider;
    uses io.gokafka.api.storage.StorageProvider;
    uses io.gokafka.api.transport.ClientTransportProvider;
    uses io.gokafka.api.transport.TransportProvider;
    uses io.gokafka.broker.extension.BrokerFeature;
    uses io.gokafka.broker.metadata.MetadataPart;
    uses io.gokafka.broker.topic.TopicSetting.Provider;
}
