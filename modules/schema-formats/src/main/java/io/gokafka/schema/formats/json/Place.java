package io.gokafka.schema.formats.json;

import com.fasterxml.jackson.databind.JsonNode;
import io.gokafka.api.schema.SchemaException;
import io.gokafka.schema.formats.common.JsonReader;
import io.gokafka.schema.formats.common.Parsing;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A value in the text of a schema or of a reference.
 *
 * @param reference the name of the reference; empty in the schema's own text
 */
record Place(
        String text,
        Optional<String> reference,
        JsonNode json,
        @Nullable Place parent,
        String step) {
    static Place root(String text, Optional<String> reference, JsonNode json) {
        return new Place(text, reference, json, null, "");
    }

    /** The value of a key, or of an array's index. Its JSON is the missing node if there is no such value. */
    Place at(String key) {
        JsonNode child = json.isArray() && key.matches("\\d{1,9}") ? json.path(Integer.parseInt(key)) : json.path(key);
        return new Place(text, reference, child, this, key);
    }

    Place at(int index) {
        return new Place(text, reference, json.path(index), this, Integer.toString(index));
    }

    SchemaException invalid(String problem) {
        List<String> path = new ArrayList<>();
        for (Place place = this; place.parent != null; place = place.parent) {
            path.addFirst(place.step);
        }
        SchemaException.InvalidSchema refusal = JsonReader.invalidAt(text, path, problem);
        return reference.map(name -> Parsing.ofReference(name, refusal)).orElse(refusal);
    }
}
