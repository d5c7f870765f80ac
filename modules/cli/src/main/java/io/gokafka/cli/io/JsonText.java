package io.gokafka.cli.io;

import com.google.gson.Strictness;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;

/** Whether some bytes are all or part of a JSON object or array. */
enum JsonText {
    /** A complete object or array. */
    WHOLE,
    /** The start of one. */
    BEGINNING,
    /** Anything else. */
    NONE;

    static JsonText of(byte[] bytes) {
        JsonReader json =
                new JsonReader(new InputStreamReader(new ByteArrayInputStream(bytes), StandardCharsets.UTF_8));
        json.setStrictness(Strictness.STRICT);
        boolean hasBegun = false;
        try {
            hasBegun = json.peek() == JsonToken.BEGIN_OBJECT || json.peek() == JsonToken.BEGIN_ARRAY;
            if (!hasBegun) {
                return NONE;
            }
            json.skipValue();
            return json.peek() == JsonToken.END_DOCUMENT ? WHOLE : NONE;
        } catch (EOFException e) {
            return hasBegun ? BEGINNING : NONE;
        } catch (IOException e) {
            return NONE;
        }
    }
}
