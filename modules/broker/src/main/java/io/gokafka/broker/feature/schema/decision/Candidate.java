package io.gokafka.broker.feature.schema.decision;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.SchemaDefinition;
import io.gokafka.broker.feature.schema.state.SchemaContent;
import io.gokafka.broker.feature.schema.state.StoredSchema;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * A schema that a client has sent, after its parsing.
 *
 * @param resolution what the schema was parsed with
 * @param flaw why the schema is no valid new schema, although a registry may hold it already
 * @param resolvedIdentity see {@link io.gokafka.api.schema.ParsedSchema#resolvedIdentity}
 * @param equivalence for each id that was parsed again, whether the id has the candidate's resolved identity
 */
public record Candidate(
        Resolution resolution,
        SchemaContent content,
        Optional<String> flaw,
        Optional<String> resolvedIdentity,
        Map<Integer, Boolean> equivalence) {
    /** This candidate with the results for more ids. */
    public Candidate with(Map<Integer, Boolean> more) {
        Map<Integer, Boolean> all = new HashMap<>(equivalence);
        all.putAll(more);
        return new Candidate(resolution, content, flaw, resolvedIdentity, all);
    }

    /** Refuses a schema that has a flaw. */
    public void checkValid() {
        if (flaw.isPresent()) {
            throw new RequestException(ErrorCode.INVALID_SCHEMA, flaw.get());
        }
    }

    /** Whether the stored identities show that a schema is this one, apart from the metadata. */
    boolean matches(StoredSchema stored) {
        return stored.content().matches(content, resolution.normalize());
    }

    /** Whether a schema is this one, apart from the metadata. To Avro's library, the order of properties makes no difference. */
    boolean isEquivalentTo(StoredSchema stored) {
        return stored.content().matches(content, resolution.normalize() || isAvro())
                || equivalence.getOrDefault(stored.id(), false);
    }

    /** Whether only the resolved identity of a schema can show that it is this one. A generated class of Avro has no references. */
    boolean needsParsingOf(StoredSchema stored) {
        boolean isWrittenOut = content.referenceIds().isEmpty()
                && !stored.content().referenceIds().isEmpty()
                && stored.definition().type().equals(SchemaDefinition.AVRO);
        return resolvedIdentity.isPresent()
                && !equivalence.containsKey(stored.id())
                && (isAvro() ? isWrittenOut : stored.content().hasTypeAndReferencesOf(content) && !matches(stored));
    }

    private boolean isAvro() {
        return content.definition().type().equals(SchemaDefinition.AVRO);
    }
}
