package io.gokafka.distribution.queues;

import io.gokafka.api.request.SchemaDefinition;

/** The topic demands a schema id in each value. */
record SchemaIds() implements Feature {
    static final String VALIDATION = "confluent.value.schema.validation";

    @Override
    public void configure(Settings settings) {
        settings.topic.put(VALIDATION, "true");
    }

    @Override
    public void prepare(TestQueue queue) {
        var schema = new SchemaDefinition("AVRO", "\"bytes\"");
        queue.settings.schemaId =
                queue.client.schemas().register(queue.name + "-value", schema).id();
    }

    @Override
    public boolean hadEffect(History history) {
        return history.settings().schemaId > 0 && !history.attempts().isEmpty();
    }
}
