package io.gokafka.api.request;

/**
 * One version of a subject. A subject is a named history of schemas; serializers use {@code TOPIC-key} and {@code TOPIC-value}.
 *
 * @param version from 1
 * @param id the schema's id, from 1. Records carry the id
 * @param type see {@link SchemaDefinition#type}
 * @param deleted whether the version is softly deleted. Its id can still be read
 * @param registeredAt in milliseconds since 1970
 */
public record SchemaVersion(String subject, int version, int id, String type, boolean deleted, long registeredAt) {
    /** In a request, stands for the highest version that is not deleted. */
    public static final int LATEST = -1;
}
