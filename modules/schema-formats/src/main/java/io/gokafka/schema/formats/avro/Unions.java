package io.gokafka.schema.formats.avro;

import com.fasterxml.jackson.databind.node.JsonNodeType;
import java.util.EnumSet;
import java.util.Set;
import org.apache.avro.Schema;

/** Decides when a union's value in JSON needs the name of its branch, as in {@code {"long": 1}}. */
final class Unions {
    private Unions() {}

    /** Whether two branches look alike in JSON, such as {@code int} and {@code long}, or two records. */
    static boolean isAmbiguous(Schema union) {
        Set<JsonNodeType> seen = EnumSet.noneOf(JsonNodeType.class);
        for (Schema branch : union.getTypes()) {
            // A time that is out of range is shown as its number.
            if (!seen.add(jsonType(branch)) || (LogicalValues.isTime(branch) && !seen.add(JsonNodeType.NUMBER))) {
                return true;
            }
        }
        return false;
    }

    /** What a value of the type usually is in JSON. */
    static JsonNodeType jsonType(Schema type) {
        return switch (type.getType()) {
            case NULL -> JsonNodeType.NULL;
            case BOOLEAN -> JsonNodeType.BOOLEAN;
            case INT, LONG -> LogicalValues.isTime(type) ? JsonNodeType.STRING : JsonNodeType.NUMBER;
            case FLOAT, DOUBLE -> JsonNodeType.NUMBER;
            case BYTES, FIXED -> LogicalValues.isDecimal(type) ? JsonNodeType.NUMBER : JsonNodeType.STRING;
            case STRING, ENUM -> JsonNodeType.STRING;
            case ARRAY -> JsonNodeType.ARRAY;
            case RECORD, MAP, UNION -> JsonNodeType.OBJECT;
        };
    }
}
