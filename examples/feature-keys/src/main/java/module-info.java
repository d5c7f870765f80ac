/** A feature: a topic with {@code keys.required=true} refuses records without a key. */
module org.example.gokafka.keys {
    requires io.gokafka.kernel;

    provides io.gokafka.broker.extension.BrokerFeature with
            org.example.gokafka.keys.KeysFeature;
    provides io.gokafka.broker.metadata.MetadataPart with
            org.example.gokafka.keys.KeysSetting;
    provides io.gokafka.broker.topic.TopicSetting.Provider with
            org.example.gokafka.keys.KeysSetting;
}
