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
 * A client's schema, after parsing.
 *
 * @param resolution what the schema was parsed with
 * @param flaw why it is invalid as a new schema, although a registry may already hold it
 * @param resolvedIdentity see {@link io.gokafka.api.schema.ParsedSchema#resolvedIdentity}
 * @param otherForm present for a Protobuf schema that nests a message after a map
 * @param equivalence for each ID that was parsed again, whether it has the candidate's resolved identity
 */
public record Candidate(
        Resolution resolution,
        SchemaContent content,
        Optional<String> flaw,
        Optional<String> resolvedIdentity,
        Optional<OtherForm> otherForm,
        Map<Integer, Boolean> equivalence) {
    /**
     * The same Protobuf definitions with declared map entries instead of {@code map<>}, or the reverse. Only Confluent's Java client
     * declares entries, and only it numbers the messages of the two forms differently, so its registrations need an ID for their own form.
     *
     * @param content has the identities of the other form
     * @param isAccepted whether an ID of the other form satisfies the request
     */
    public record OtherForm(SchemaContent content, boolean isAccepted) {}

    /** A lookup cannot add an ID, so it accepts the other form. Serializers that do not register schemas rely on this. */
    public Candidate forLookup() {
        return new Candidate(
                resolution,
                content,
                flaw,
                resolvedIdentity,
                otherForm.map(form -> new OtherForm(form.content(), true)),
                equivalence);
    }

    /** The other form, if an ID of that form satisfies the request. */
    Optional<SchemaContent> acceptedForm() {
        return otherForm.filter(OtherForm::isAccepted).map(OtherForm::content);
    }

    /** This candidate with the results for more IDs. */
    public Candidate with(Map<Integer, Boolean> more) {
        Map<Integer, Boolean> all = new HashMap<>(equivalence);
        all.putAll(more);
        return new Candidate(resolution, content, flaw, resolvedIdentity, otherForm, all);
    }

    /** Rejects a schema that has a flaw. */
    public void checkValid() {
        if (flaw.isPresent()) {
            throw new RequestException(ErrorCode.INVALID_SCHEMA, flaw.get());
        }
    }

    /** Whether the stored identities show that a schema is this one, apart from the metadata. */
    boolean matches(StoredSchema stored) {
        return stored.content().matches(content, resolution.normalize());
    }

    /** Whether a schema equals this one, ignoring metadata. Avro's library ignores the order of properties. */
    boolean isEquivalentTo(StoredSchema stored) {
        return stored.content().matches(content, resolution.normalize() || isAvro())
                || acceptedForm()
                        .filter(form -> stored.content().matches(form, resolution.normalize()))
                        .isPresent()
                || equivalence.getOrDefault(stored.id(), false);
    }

    /** Whether only a schema's resolved identity can show that it equals this one. Avro's generated classes have no references. */
    boolean needsParsingOf(StoredSchema stored) {
        boolean isWrittenOut = content.referenceIds().isEmpty()
                && !stored.content().referenceIds().isEmpty()
                && stored.definition().type().equals(SchemaDefinition.AVRO);
        return isAvro() && isWrittenOut && resolvedIdentity.isPresent() && !equivalence.containsKey(stored.id());
    }

    private boolean isAvro() {
        return content.definition().type().equals(SchemaDefinition.AVRO);
    }
}
