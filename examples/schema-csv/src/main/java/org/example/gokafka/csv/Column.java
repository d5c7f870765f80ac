package org.example.gokafka.csv;

import com.google.gson.JsonPrimitive;
import io.gokafka.api.schema.SchemaException.InvalidData;
import java.util.regex.Pattern;

/** A column of a schema. This example has no quoting, so a text has no comma and no line break. */
record Column(String name, boolean isInt) {
    private static final Pattern INT = Pattern.compile("-?\\d{1,18}");
    private static final Pattern TEXT = Pattern.compile("[^,\\r\\n]*");

    JsonPrimitive read(String cell) {
        if (!(isInt ? INT : TEXT).matcher(cell).matches()) {
            throw refusal();
        }
        return isInt ? new JsonPrimitive(Long.parseLong(cell)) : new JsonPrimitive(cell);
    }

    InvalidData refusal() {
        return new InvalidData(
                name, isInt ? "expected an integer of up to 18 digits" : "expected one line without a comma");
    }

    @Override
    public String toString() {
        return name + (isInt ? ":int" : ":text");
    }
}
