package io.gokafka.broker.feature.contract;

import io.gokafka.api.request.ListSchemas;
import io.gokafka.api.request.SchemaSettings;
import java.util.List;
import java.util.Map;

/**
 * What a schema registry holds, as portable state. The state has one part.
 *
 * @param revision stands for this content, in words that only the registry's reader compares
 * @param lastId the registry gives new schemas higher ids
 * @param versions also the softly deleted ones; within a subject in ascending order
 * @param settings by subject, and those of {@link SchemaSettings#REGISTRY}
 * @param unread how many versions or subjects the reader was not given
 * @param isComplete whether a version that is missing is known to be deleted
 * @param notes what the registry has, and this content leaves out; each in a sentence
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

    /** The name of an exported part that is only the {@link #revision}, in UTF-8. */
    public static final String REVISION = "revision";

    /** Of a registry that cannot be read. Records may carry its ids, which Confluent's cloud counts from 100,001. */
    public static final RegistryContent UNKNOWN =
            new RegistryContent("", 900_000, List.of(), Map.of(), 0, false, List.of());

    /** The most text that a reader keeps of one registry: what a registry may hold by default, or an eighth of a larger heap. */
    public static long maxCharacters() {
        return Math.max(64 << 20, Runtime.getRuntime().maxMemory() / 8);
    }
}
