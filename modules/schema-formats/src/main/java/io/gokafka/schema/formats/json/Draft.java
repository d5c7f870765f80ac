package io.gokafka.schema.formats.json;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Arrays;

/** The versions of JSON Schema, oldest first. */
enum Draft {
    V4("draft-04"),
    V6("draft-06"),
    V7("draft-07"),
    V2019("2019-09"),
    V2020("2020-12");

    private final String mark;

    Draft(String mark) {
        this.mark = mark;
    }

    /** The draft that a document's {@code $schema} names. Without a known one, it is draft 7, as in Confluent's registry. */
    static Draft of(JsonNode document) {
        String uri = document.path("$schema").asText();
        return Arrays.stream(values())
                .filter(draft -> uri.contains(draft.mark))
                .findFirst()
                .orElse(V7);
    }

    boolean isAtLeast(Draft other) {
        return compareTo(other) >= 0;
    }
}
