package io.gokafka.cli.text;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.api.BrokerId;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class JsonTest {
    private record View(
            @Nullable String name,
            Optional<BrokerId> leader,
            OptionalLong lag,
            double rate,
            @Nullable Long end) {}

    @Test
    void emptyOptionalsAreOmittedAndNullsAreWritten() {
        assertEquals(
                "{\"name\":null,\"rate\":null,\"end\":null}",
                Json.of(new View(null, Optional.empty(), OptionalLong.empty(), Double.NaN, null)));
        assertEquals(
                "{\"name\":\"<a>\",\"leader\":\"node1\",\"lag\":3,\"rate\":1.5,\"end\":4}",
                Json.of(new View("<a>", Optional.of(new BrokerId("node1")), OptionalLong.of(3), 1.5, 4L)));
    }

    @Test
    void mergedViewsKeepTheirOrderAndTheirNulls() {
        View view = new View(null, Optional.empty(), OptionalLong.empty(), 2, 4L);

        assertEquals("{\"z\":1,\"name\":null,\"rate\":2.0,\"end\":4}", Json.of(Json.merge(Map.of("z", 1), view)));
    }

    @Test
    void terminalControlsAreEscaped() {
        assertEquals("\"\\b\\\\b\\f\\u202e\\u009b\"", Json.of("\b\\b\f" + (char) 0x202e + (char) 0x9b));
        assertEquals("\"\\\"\\\\\\n\\r\\t\\u0000\\u001f\\u007f/\"", Json.of("\"\\\n\r\t\u0000\u001f\u007f/"));
    }

    @Test
    void surrogatePairsAreKeptAndLoneSurrogatesAreEscaped() {
        assertEquals("\"\ud83d\ude00\"", Json.of("\ud83d\ude00"));
        assertEquals("\"\\ud83dx\\ude00\"", Json.of("\ud83dx\ude00"));
        assertEquals("\"\\ud83d\ud83d\ude00\\ude00\"", Json.of("\ud83d\ud83d\ude00\ude00"));
    }
}
