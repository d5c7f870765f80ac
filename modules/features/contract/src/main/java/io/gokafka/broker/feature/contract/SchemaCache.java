package io.gokafka.broker.feature.contract;

import io.gokafka.api.request.DescribeSchema;
import io.gokafka.api.request.SchemaDefinition;
import io.gokafka.api.request.SchemaDependency;
import io.gokafka.api.schema.ParsedSchema;
import io.gokafka.api.schema.ReferencedSchema;
import io.gokafka.api.schema.SchemaException;
import io.gokafka.api.schema.SchemaFormats;
import io.gokafka.api.schema.WireFormat;
import io.gokafka.broker.extension.FeatureContext;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The most recently used parsed schemas, which the console and the REST API share. An ID never changes its meaning. Thread-safe. */
public final class SchemaCache {
    private static final int MAX_SCHEMAS = 256;
    private static final long MAX_CHARACTERS = 4 << 20;

    private record Entry(ParsedSchema schema, long characters) {}

    private final SchemaFormats formats;
    private final LinkedHashMap<Integer, Entry> entries = new LinkedHashMap<>(16, 0.75f, true);
    private long characters;

    /** A cache of its own. Features use {@link #of}. */
    public SchemaCache(SchemaFormats formats) {
        this.formats = formats;
    }

    /** The broker's cache. The formats are loaded when the first schema is parsed. */
    public static SchemaCache of(FeatureContext context) {
        SchemaFormats formats = context.find(SchemaFormats.class).orElseThrow();
        return context.shared(SchemaCache.class, () -> new SchemaCache(formats));
    }

    /**
     * Parses a schema, which is CPU work. The caller has fetched the definition with the user's permissions.
     *
     * @throws SchemaException if the format is not installed or rejects the schema
     */
    public ParsedSchema parse(int id, SchemaDefinition definition, List<SchemaDependency> dependencies) {
        Entry entry = cached(id);
        if (entry != null) {
            return entry.schema();
        }
        Map<String, ReferencedSchema> references = new LinkedHashMap<>();
        dependencies.forEach(each -> references.putIfAbsent(
                each.reference().name(),
                new ReferencedSchema(each.reference().name(), each.schema().text())));
        ParsedSchema schema =
                formats.get(definition.type()).parseRegistered(definition.text(), List.copyOf(references.values()));
        long size = definition.text().length()
                + references.values().stream()
                        .mapToLong(each -> each.text().length())
                        .sum();
        add(id, new Entry(schema, size));
        return schema;
    }

    /**
     * Encodes JSON as a key or value that starts with its schema's ID, which is CPU work.
     *
     * @param message the Protobuf message, if not the schema's first
     * @throws SchemaException if the JSON does not match the schema, or as for {@link #parse}
     */
    public byte[] encode(DescribeSchema.Result schema, String json, Optional<String> message) {
        ParsedSchema parsed = parse(schema.id(), schema.schema(), schema.dependencies());
        return WireFormat.frame(schema.id(), parsed.encode(json, message));
    }

    /** The names of the installed formats. Throws {@link SchemaException} when a plugin is broken. */
    public List<String> formatNames() {
        return formats.names();
    }

    private synchronized @Nullable Entry cached(int id) {
        return entries.get(id);
    }

    private synchronized void add(int id, Entry entry) {
        if (entries.putIfAbsent(id, entry) == null) {
            characters += entry.characters();
        }
        while (entries.size() > 1 && (entries.size() > MAX_SCHEMAS || characters > MAX_CHARACTERS)) {
            characters -= entries.pollFirstEntry().getValue().characters();
        }
    }
}
