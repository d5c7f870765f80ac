package io.gokafka.broker.feature.schema.decision;

import io.gokafka.broker.feature.schema.state.SchemaContent;
import io.gokafka.broker.feature.schema.state.StoredSchema;

/**
 * A schema that a client has sent, after its parsing.
 *
 * @param resolution what the schema was parsed with
 * @param bytes what the schema would count against the registry's bound
 */
public record Candidate(Resolution resolution, SchemaContent content, String meaning, long bytes) {
    /** Computes the digest and the size. Call it off the state's thread. */
    public static Candidate of(Resolution resolution, SchemaContent content) {
        return new Candidate(
                resolution,
                content,
                content.meaning(),
                StoredSchema.bytesOf(
                        content.definition(), resolution.dependencies().size()));
    }
}
