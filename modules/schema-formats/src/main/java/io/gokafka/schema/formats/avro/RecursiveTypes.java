package io.gokafka.schema.formats.avro;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.apache.avro.NameValidator;
import org.apache.avro.ParseContext;
import org.apache.avro.Schema;
import org.jspecify.annotations.Nullable;

/**
 * Resolves a record's use of its own name while the library parses the record. The use gets a twin of the record, which is filled in when
 * the record is complete. The library's own resolution walks all types once for each type, which takes minutes for a large schema.
 */
final class RecursiveTypes extends ParseContext {
    private final Set<String> defined = new HashSet<>();
    private final Map<String, Schema> twins = new HashMap<>();

    /** A context that checks no names, as {@link AvroSyntax} does that. */
    RecursiveTypes() {
        super(NameValidator.NO_VALIDATION);
    }

    /** Learns the full names of the types of the next text. */
    void expect(Set<String> names) {
        defined.addAll(names);
    }

    @Override
    public Schema find(String name, @Nullable String namespace) {
        String qualified = namespace == null || name.contains(".") ? name : namespace + "." + name;
        String full = defined.contains(qualified) ? qualified : name;
        if (AvroSyntax.PRIMITIVES.contains(name) || contains(full)) {
            return super.find(name, namespace);
        }
        return twins.computeIfAbsent(full, key -> Schema.createRecord(key, null, null, false));
    }

    @Override
    public void put(Schema type) {
        super.put(type);
        Schema twin = twins.remove(type.getFullName());
        if (twin != null) {
            twin.setFields(type.getFields().stream()
                    .map(field -> new Schema.Field(field, field.schema()))
                    .toList());
            twin.addAllProps(type);
            type.getAliases().forEach(alias -> twin.addAlias(alias, ""));
        }
    }
}
