package io.gokafka.broker.registry;

import io.gokafka.api.request.ListSchemas;
import io.gokafka.api.request.SchemaDefinition;
import io.gokafka.api.request.SchemaSettings;
import io.gokafka.api.request.SchemaVersion;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * The content of another registry.
 *
 * @param versions sorted by version within each subject
 * @param settings by subject, plus those of {@link SchemaSettings#REGISTRY}
 * @param notes what the registry has but an import omits, for display
 * @param unread the subjects and versions that the registry listed but then could not find
 * @param hidesSubjects whether the login may read only some subjects, so that the registry may have omitted others from its list
 */
public record OtherRegistry(
        List<Version> versions,
        Map<String, SchemaSettings> settings,
        List<String> notes,
        List<String> unread,
        boolean hidesSubjects) {
    /** One version of a subject. */
    public record Version(
            String subject, int version, int id, SchemaDefinition schema, Optional<UUID> guid, boolean deleted) {
        /** Converts to the form used in gokafka's own listings. The registration time is unknown. */
        public ListSchemas.Entry entry() {
            return new ListSchemas.Entry(
                    new SchemaVersion(subject, version, id, schema.type(), deleted, 0, guid), schema);
        }

        @Override
        public String toString() {
            return subject + "@" + version;
        }
    }
}
