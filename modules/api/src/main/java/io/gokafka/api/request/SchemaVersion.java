package io.gokafka.api.request;

import java.util.Optional;
import java.util.UUID;

/**
 * One version of a subject. A subject is a named history of schemas; serializers use {@code TOPIC-key} and {@code TOPIC-value}.
 *
 * @param version from 1
 * @param id the schema's id, from 1. Records carry the id
 * @param type see {@link SchemaDefinition#type}
 * @param deleted whether the version is softly deleted. Its id can still be read
 * @param registeredAt in milliseconds since 1970
 * @param guid the schema's GUID, which records carry in a header. Empty in the answer of a broker that knows no GUIDs
 */
public record SchemaVersion(
        String subject, int version, int id, String type, boolean deleted, long registeredAt, Optional<UUID> guid) {
    /** In a request, stands for the highest version that is not deleted. */
    public static final int LATEST = -1;

    /** A version without a GUID. */
    public SchemaVersion(String subject, int version, int id, String type, boolean deleted, long registeredAt) {
        this(subject, version, id, type, deleted, registeredAt, Optional.empty());
    }
}
