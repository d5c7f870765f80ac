package io.gokafka.broker.feature.schema.decision;

import io.gokafka.api.request.SchemaMetadata;
import io.gokafka.broker.feature.schema.state.SchemasState;
import java.util.HashMap;
import java.util.Map;

/** How metadata affects lookups and is inherited by new versions, as in Confluent's registry. */
final class MetadataRules {
    /** Confluent's tools put the version's number here, so that an earlier schema can become the latest version again. */
    private static final String VERSION = "confluent:version";

    private MetadataRules() {}

    /** Whether a client's metadata matches a version. Serializers send none, and must still find their schema. */
    static boolean finds(SchemaMetadata sent, SchemaMetadata stored, int version) {
        return sent.isEmpty()
                || (sent.properties().containsKey(VERSION)
                        ? sent.equals(stored) || sent.equals(withVersion(stored, version))
                        : withVersion(sent, version).equals(withVersion(stored, version)));
    }

    /** The metadata of a new version: the client's, or else that of the subject's latest version. */
    static SchemaMetadata ofNewVersion(SchemasState state, String subject, SchemaMetadata sent, int version) {
        return Subjects.find(state, subject, false)
                .filter(_ -> sent.isEmpty())
                .map(versions ->
                        state.ids().get(versions.latest().id()).content().metadata())
                .map(latest -> latest.properties().containsKey(VERSION) ? withVersion(latest, version) : latest)
                .orElse(sent);
    }

    private static SchemaMetadata withVersion(SchemaMetadata metadata, int version) {
        Map<String, String> properties = new HashMap<>(metadata.properties());
        properties.put(VERSION, Integer.toString(version));
        return new SchemaMetadata(properties, metadata.tags(), metadata.sensitive());
    }
}
