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
 * @param otherForm for a Protobuf schema that nests a message behind a map
 * @param equivalence for each id that was parsed again, whether the id has the candidate's resolved identity
 */
public record Candidate(
        Resolution resolution,
        SchemaContent content,
        Optional<String> flaw,
        Optional<String> resolvedIdentity,
        Optional<OtherForm> otherForm,
        Map<Integer, Boolean> equivalence) {
    /**
     * The same Protobuf definitions with the entries of maps declared in the place of {@code map<>}, or the reverse. Only Confluent's Java
     * client numbers the messages of the two forms differently, and only that client declares entries. So a registration by that client
     * needs an id of its own form.
     *
     * @param content has the identities of the other form
     * @param isAccepted whether an id of the other form answers the request
     */
    public record OtherForm(SchemaContent content, boolean isAccepted) {}

    /** A look-up cannot add an id, so a look-up accepts the other form. Serializers that register nothing rely on this. */
    public Candidate forLookUp() {
        return new Candidate(
                resolution,
                content,
                flaw,
                resolvedIdentity,
                otherForm.map(form -> new OtherForm(form.content(), true)),
                equivalence);
    }

    /** The other form, if an id of that form answers the request. */
    Optional<SchemaContent> acceptedForm() {
        return otherForm.filter(OtherForm::isAccepted).map(OtherForm::content);
    }

    /** This candidate with the results for more ids. */
    public Candidate with(Map<Integer, Boolean> more) {
        Map<Integer, Boolean> all = new HashMap<>(equivalence);
        all.putAll(more);
        return new Candidate(resolution, content, flaw, resolvedIdentity, otherForm, all);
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
                || acceptedForm()
                        .filter(form -> stored.content().matches(form, resolution.normalize()))
                        .isPresent()
                || equivalence.getOrDefault(stored.id(), false);
    }

    /** Whether only the resolved identity of a schema can show that it is this one. A generated class of Avro has no references. */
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
