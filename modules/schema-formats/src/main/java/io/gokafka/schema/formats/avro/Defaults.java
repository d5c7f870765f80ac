package io.gokafka.schema.formats.avro;

import com.fasterxml.jackson.databind.JsonNode;
import io.gokafka.api.schema.SchemaLimits;
import io.gokafka.schema.formats.common.Findings;
import java.util.List;
import org.apache.avro.Schema;
import org.apache.avro.Schema.Field;
import org.apache.avro.util.internal.Accessor;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether Avro's reader can fill a field with its default. The library judges the single values. Its own walk through records and
 * unions has no bound, and accepts any string for an enum.
 */
record Defaults(Findings findings) {
    boolean isUsable(Field field) {
        return field.hasDefaultValue() && fits(field.schema(), Accessor.defaultValue(field), 0);
    }

    /** The default of a recursive record may need itself, and then never ends. */
    private boolean fits(Schema type, @Nullable JsonNode value, int depth) {
        findings.step(1);
        if (value == null || depth > SchemaLimits.MAX_DEPTH) {
            return false;
        }
        return switch (type.getType()) {
            case UNION -> anyFits(type.getTypes(), value, depth);
            case ARRAY -> value.isArray() && allFit(type.getElementType(), value, depth);
            case MAP -> value.isObject() && allFit(type.getValueType(), value, depth);
            case RECORD -> value.isObject() && fieldsFit(type, value, depth);
            case ENUM -> value.isTextual() && type.hasEnumSymbol(value.textValue());
            default -> type.isValidDefault(value);
        };
    }

    private boolean anyFits(List<Schema> branches, JsonNode value, int depth) {
        for (Schema branch : branches) {
            if (fits(branch, value, depth)) {
                return true;
            }
        }
        return false;
    }

    private boolean allFit(Schema type, JsonNode values, int depth) {
        for (JsonNode value : values) {
            if (!fits(type, value, depth + 1)) {
                return false;
            }
        }
        return true;
    }

    private boolean fieldsFit(Schema type, JsonNode value, int depth) {
        for (Field field : type.getFields()) {
            JsonNode given = value.has(field.name()) ? value.get(field.name()) : Accessor.defaultValue(field);
            if (!fits(field.schema(), given, depth + 1)) {
                return false;
            }
        }
        return true;
    }
}
