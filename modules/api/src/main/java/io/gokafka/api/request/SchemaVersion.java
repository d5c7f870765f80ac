package io.gokafka.api.request;

import java.util.Optional;
import java.util.UUID;

/**
 * One version of a subject. A subject is a named history of schemas; serializers use {@code TOPIC-key} and {@code TOPIC-value}.
 *
 * @param version 1 or more
 * @param id the schema's ID, 1 or more, which records carry
 * @param type see {@link SchemaDefinition#type}
 * @param deleted whether the version is soft-deleted, in which case the schema can still be read by ID
 * @param registeredAt in milliseconds since the epoch
 * @param guid the schema's GUID, which records carry in a header
 */
public record SchemaVersion(
        String subject, int version, int id, String type, boolean deleted, long registeredAt, Optional<UUID> guid) {
    /** In a request, stands for the highest version that is not deleted. */
    public static final int LATEST = -1;
}
