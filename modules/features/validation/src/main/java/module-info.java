/** Validates the batches of topics that require schema IDs. */
module io.gokafka.feature.validation {
    requires com.google.gson;
    requires io.gokafka.feature.contract;
    requires io.gokafka.kernel;
    requires static org.jspecify;

    provides io.gokafka.broker.metadata.MetadataPart with
            io.gokafka.broker.feature.validation.ValidationPart;
    provides io.gokafka.broker.topic.TopicSetting.Provider with
            io.gokafka.broker.feature.validation.SchemaSettings;
    provides io.gokafka.broker.extension.BrokerFeature with
            io.gokafka.broker.feature.validation.ValidationFeature;
}
