/** Delivers each record of a schedule topic to a target topic at the record's own time. */
module io.gokafka.feature.schedule {
    requires io.gokafka.kernel;
    requires static org.jspecify;

    provides io.gokafka.broker.extension.BrokerFeature with
            io.gokafka.broker.feature.schedule.ScheduleFeature;
    provides io.gokafka.broker.metadata.MetadataPart with
            io.gokafka.broker.feature.schedule.topic.SchedulePart;
    provides io.gokafka.broker.topic.TopicSetting.Provider with
            io.gokafka.broker.feature.schedule.topic.ScheduleSettings;
}
