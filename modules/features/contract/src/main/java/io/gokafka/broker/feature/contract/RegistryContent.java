package io.gokafka.broker.feature.contract;

import io.gokafka.api.request.ListSchemas;
import io.gokafka.api.request.SchemaSettings;
import java.util.List;
import java.util.Map;

/**
 * The content of a schema registry, as portable state with a single part.
 *
 * @param revision an opaque token for this content, which only the registry's reader compares
 * @param lastId new schemas get higher IDs than this
 * @param versions including soft-deleted ones, in ascending order within each subject
 * @param settings by subject, plus those of {@link SchemaSettings#REGISTRY}
 * @param unread the number of versions or subjects that could not be read
 * @param isComplete whether a missing version is known to be deleted
 * @param notes what the registry has but this content omits, one sentence each
 */
public record RegistryContent(
        String revision,
        int lastId,
        List<ListSchemas.Entry> versions,
        Map<String, SchemaSettings> settings,
        int unread,
        boolean isComplete,
        List<String> notes) {
    /** The kind of this state. */
    public static final String KIND = "schemas";

    /** The name of an exported part that contains only the {@link #revision}, in UTF-8. */
    public static final String REVISION = "revision";

    /** Stands in for a registry that cannot be read. Records may carry its IDs, which start at 100,001 in Confluent Cloud. */
    public static final RegistryContent UNKNOWN =
            new RegistryContent("", 900_000, List.of(), Map.of(), 0, false, List.of());

    /** The most text that a reader keeps from one registry: a registry's default capacity, or an eighth of the heap if that is more. */
    public static long maxCharacters() {
        return Math.max(64 << 20, Runtime.getRuntime().maxMemory() / 8);
    }
}
