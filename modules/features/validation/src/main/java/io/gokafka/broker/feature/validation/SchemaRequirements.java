package io.gokafka.broker.feature.validation;

/**
 * Whether a topic's keys and values must start with a registered schema ID.
 *
 * @param key the requirement for keys
 * @param value the requirement for values
 */
record SchemaRequirements(Requirement key, Requirement value) {

    /** The subject under which a record's schema must be registered. */
    enum Strategy {
        /** {@code TOPIC-key} or {@code TOPIC-value}. */
        TOPIC_NAME("TopicNameStrategy"),
        /** The full name of the schema's record or message. */
        RECORD_NAME("RecordNameStrategy"),
        /** The topic, a dash, and the full name of the schema's record or message. */
        TOPIC_RECORD_NAME("TopicRecordNameStrategy");

        private final String text;

        Strategy(String text) {
            this.text = text;
        }

        /** The strategy's class name in Kafka's serializers, without the package. */
        String text() {
            return text;
        }
    }

    /** The requirement for keys or for values. The strategy has no effect while it is off. */
    record Requirement(boolean isOn, Strategy strategy) {}

    /** Whether records have to be checked. */
    boolean isAnyEnabled() {
        return key.isOn() || value.isOn();
    }
}
