package io.gokafka.broker.lifecycle;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.gokafka.api.HostPort;
import java.util.List;

/** The console's API at a broker's HTTP port. Single quotes in a body stand for double quotes. */
public record ConsoleApi(HostPort address, String token) {
    /** The answer to a call that must succeed. */
    public JsonObject json(String call, String body) {
        HttpReply answer = send(call, body, "Host: localhost", "Gokafka-Console: " + token);
        assertEquals(200, answer.status(), answer.body());
        return JsonParser.parseString(answer.body()).getAsJsonObject();
    }

    public void assertRefused(String words, String call, String body) {
        HttpReply answer = send(call, body, "Host: localhost", "Gokafka-Console: " + token);
        assertTrue(answer.status() >= 400 && answer.body().contains(words), answer.toString());
    }

    /** {@code call} is a method and a path, such as {@code GET topics}. */
    public HttpReply send(String call, String body, String... headers) {
        return HttpReply.of(address, call.replaceFirst(" ", " /api/v1/"), body, headers);
    }

    public static List<JsonObject> objects(JsonObject parent, String name) {
        return parent.getAsJsonArray(name).asList().stream()
                .map(JsonElement::getAsJsonObject)
                .toList();
    }
}
