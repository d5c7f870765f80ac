package io.gokafka.broker.feature.validation;

import io.gokafka.api.config.Settings;
import io.gokafka.api.schema.SchemaFormats;
import io.gokafka.api.transport.TopicDirectory;
import io.gokafka.broker.extension.BrokerFeature;
import io.gokafka.broker.extension.FeatureState;
import io.gokafka.broker.feature.contract.SchemaDirectory;

/** Checks the schema IDs of produced records, on a broker that has a schema registry. */
public final class ValidationFeature implements BrokerFeature {
    @Override
    public int order() {
        return 20;
    }

    /** The validation settings are exported with their topics. */
    @Override
    public FeatureState state() {
        return FeatureState.NONE;
    }

    @Override
    public Instance create(Settings settings, TopicDirectory topics) {
        return context -> context.find(SchemaDirectory.class).ifPresent(registry -> {
            RecordNames names =
                    new RecordNames(context.find(SchemaFormats.class).orElseThrow());
            context.addAppendCheck(SchemaSettings.names(), new SchemaIdCheck(registry, names));
        });
    }
}
