package io.gokafka.api.request;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Annotations on a schema, like the {@code metadata} field in Confluent's API. All parts are sorted, so their order makes no difference.
 * Immutable.
 *
 * @param properties arbitrary key-value pairs
 * @param tags the tags of fields, sorted by path
 * @param sensitive the names of properties that tools should hide. The registry stores and returns them like any others
 */
public record SchemaMetadata(Map<String, String> properties, List<Tagged> tags, List<String> sensitive) {
    /** No metadata. */
    public static final SchemaMetadata NONE = new SchemaMetadata(Map.of(), List.of(), List.of());

    public SchemaMetadata {
        properties = Collections.unmodifiableMap(new TreeMap<>(Map.copyOf(properties)));
        tags = tags.stream()
                .collect(Collectors.groupingBy(
                        Tagged::path,
                        TreeMap::new,
                        Collectors.flatMapping(each -> each.tags().stream(), Collectors.toList())))
                .entrySet()
                .stream()
                .map(each -> new Tagged(each.getKey(), each.getValue()))
                .toList();
        sensitive = List.copyOf(new TreeSet<>(sensitive));
    }

    /** Metadata with properties only. */
    public static SchemaMetadata of(Map<String, String> properties) {
        return new SchemaMetadata(properties, List.of(), List.of());
    }

    /** Whether this equals {@link #NONE}. */
    public boolean isEmpty() {
        return equals(NONE);
    }

    /** All names, values, paths and tags. */
    public Stream<String> texts() {
        return Stream.of(
                        properties.keySet().stream(),
                        properties.values().stream(),
                        tags.stream().map(Tagged::path),
                        tags.stream().flatMap(each -> each.tags().stream()),
                        sensitive.stream())
                .flatMap(texts -> texts);
    }

    /**
     * The tags of the fields that match a path.
     *
     * @param path such as {@code Order.email} or {@code **.ssn}; the registry does not check it
     * @param tags sorted
     */
    public record Tagged(String path, List<String> tags) {
        public Tagged {
            tags = List.copyOf(new TreeSet<>(tags));
        }
    }
}
