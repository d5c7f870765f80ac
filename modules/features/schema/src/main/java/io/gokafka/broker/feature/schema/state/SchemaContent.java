package io.gokafka.broker.feature.schema.state;

import io.gokafka.api.request.SchemaDefinition;
import io.gokafka.api.request.SchemaMetadata;
import io.gokafka.broker.codec.ByteWriter;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;

/**
 * The parts of a parsed schema that the registry stores.
 *
 * @param definition with the text as the format prints it, and explicit version numbers in all references
 * @param identity equal for all equivalent spellings of the text
 * @param normalizedIdentity the identity of the normalized text
 * @param referenceIds the IDs of the definition's references, in order
 */
public record SchemaContent(
        SchemaDefinition definition, String identity, String normalizedIdentity, List<Integer> referenceIds) {
    public SchemaContent {
        referenceIds = List.copyOf(referenceIds);
    }

    /** The definition's metadata. */
    public SchemaMetadata metadata() {
        return definition.metadata();
    }

    /** This schema with other metadata. */
    public SchemaContent withMetadata(SchemaMetadata metadata) {
        return new SchemaContent(definition.withMetadata(metadata), identity, normalizedIdentity, referenceIds);
    }

    /** See {@link SchemaDefinition#derivedGuid}. */
    public UUID derivedGuid() {
        return definition.derivedGuid(referenceIds);
    }

    /** A digest of what an ID stands for, ignoring the order of the references. Digests are stored, so this must never change. */
    public String meaning() {
        ByteWriter all = new ByteWriter().text(definition.type()).text(identity);
        referencesByName().forEach((name, target) -> all.text(name).text(target));
        if (!metadata().isEmpty()) {
            SchemaCodec.write(metadata(), all.text("")); // no reference has an empty name
        }
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(all.toBytes()));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }

    /** Whether both are the same schema, apart from the metadata. Equal texts count too, as an upgraded library may compute another identity. */
    public boolean matches(SchemaContent other, boolean normalize) {
        return (identity.equals(other.identity)
                        || (normalize && normalizedIdentity.equals(other.normalizedIdentity))
                        || definition.text().equals(other.definition.text()))
                && hasTypeAndReferencesOf(other);
    }

    /** Whether both differ at most in their texts and their metadata. */
    public boolean hasTypeAndReferencesOf(SchemaContent other) {
        return definition.type().equals(other.definition.type())
                && referencesByName().equals(other.referencesByName());
    }

    private SortedMap<String, String> referencesByName() {
        SortedMap<String, String> byName = new TreeMap<>();
        for (int i = 0; i < referenceIds.size(); i++) {
            SchemaDefinition.Reference reference = definition.references().get(i);
            byName.put(reference.name(), referenceIds.get(i) + " " + reference.version() + " " + reference.subject());
        }
        return byName;
    }
}
