package io.gokafka.broker.topic;

/**
 * Whether the keys and the values of a topic must begin with a registered schema id.
 *
 * @param key what keys must be like
 * @param value what values must be like
 */
public record SchemaDemands(Demand key, Demand value) {
    /** The default: keys and values are any bytes. */
    public static final SchemaDemands NONE = new SchemaDemands(Demand.OFF, Demand.OFF);

    /** The subject under which a record's schema must be registered. */
    public enum Strategy {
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

        /** As Kafka's serialisers name the strategy, without a package. */
        public String text() {
            return text;
        }
    }

    /** What is demanded of keys, or of values. The strategy has no effect while the demand is off. */
    public record Demand(boolean isOn, Strategy strategy) {
        static final Demand OFF = new Demand(false, Strategy.TOPIC_NAME);
    }

    /** Whether records have to be checked. */
    public boolean isAnyOn() {
        return key.isOn() || value.isOn();
    }
}
