package io.gokafka.broker.feature.schema;

import io.gokafka.broker.hosting.LocalPartitions;
import io.gokafka.broker.http.Exposition;

/** The size of the schema registry, reported by every broker with a replica. */
final class SchemaMetrics {
    private SchemaMetrics() {}

    static void writeTo(LocalPartitions hosted, long maxBytes, Exposition out) {
        RegistryPartition.in(hosted).map(RegistryPartition::stats).ifPresent(stats -> {
            out.gauge("gokafka_registry_subjects", "Subjects in the schema registry, including soft-deleted ones.")
                    .add(stats.subjects());
            out.gauge("gokafka_registry_versions", "Versions across all subjects, including soft-deleted ones.")
                    .add(stats.versions());
            out.gauge("gokafka_registry_schemas", "Schemas with an assigned ID.")
                    .add(stats.schemas());
            out.gauge("gokafka_registry_size_bytes", "Size of the schema registry.")
                    .add(stats.bytes());
            out.gauge("gokafka_registry_max_bytes", "Maximum size of the schema registry (registry-max-bytes).")
                    .add(maxBytes);
        });
    }
}
