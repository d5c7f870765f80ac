package io.gokafka.api.schema;

import java.util.Optional;
import java.util.UUID;

/**
 * The ID or GUID by which a record identifies its schema.
 *
 * @param id 1 or more; 0 if there is a GUID
 */
public record SchemaKey(int id, Optional<UUID> guid) {
    /** Creates a key from an ID. */
    public static SchemaKey of(int id) {
        return new SchemaKey(id, Optional.empty());
    }

    /** Creates a key from a GUID. */
    public static SchemaKey of(UUID guid) {
        return new SchemaKey(0, Optional.of(guid));
    }

    /** For messages: {@code id 7}, or {@code GUID} and the GUID. */
    @Override
    public String toString() {
        return guid.map(value -> "GUID " + value).orElseGet(() -> "ID " + id);
    }
}
