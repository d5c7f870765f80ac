package io.gokafka.broker.feature.rest;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.networknt.schema.InputFormat;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import io.gokafka.api.HostPort;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** A client that fails the test if a response, or a request that succeeded, differs from the OpenAPI description. */
final class DescribedClient implements AutoCloseable {
    static final JsonObject API =
            JsonParser.parseString(new String(OpenApi.document(), UTF_8)).getAsJsonObject();

    private static final SchemaRegistry SCHEMAS = SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12);

    /** A response. */
    record Reply(int status, HttpResponse<byte[]> http) {
        String text() {
            return new String(http.body(), UTF_8);
        }

        JsonObject json() {
            return JsonParser.parseString(text()).getAsJsonObject();
        }

        String header(String name) {
            return http.headers().firstValue(name).orElse("");
        }

        List<JsonObject> jobs() {
            assertEquals(200, status, this::text);
            return json().getAsJsonArray("jobs").asList().stream()
                    .map(JsonElement::getAsJsonObject)
                    .toList();
        }

        void assertError(int expected, String code, String words) {
            assertEquals(expected, status, this::text);
            JsonObject error = json().getAsJsonObject("error");
            assertEquals(code, error.get("code").getAsString());
            assertTrue(error.get("message").getAsString().contains(words), this::text);
        }
    }

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final HostPort address;

    DescribedClient(HostPort address) {
        this.address = address;
    }

    /** Posts to a queue's route. The body has single quotes for JSON's double quotes. */
    Reply queue(String queue, String action, String body, String... headers) throws IOException, InterruptedException {
        return post("/v1/queues/{queue}/" + action, queue, body, headers);
    }

    Reply post(String route, String name, String body, String... headers) throws IOException, InterruptedException {
        String json = body.replace('\'', '"');
        HttpRequest.Builder request = request(route.replaceAll("\\{.*}", name))
                .POST(HttpRequest.BodyPublishers.ofString(json))
                .header("Content-Type", "application/json");
        for (int i = 0; i < headers.length; i += 2) {
            request.setHeader(headers[i], headers[i + 1]);
        }
        Reply reply = send(request);
        JsonObject operation =
                API.getAsJsonObject("paths").getAsJsonObject(route).getAsJsonObject("post");
        if (reply.status() < 300) {
            assertMatches(content(operation.getAsJsonObject("requestBody"), "application/json"), json);
        }
        assertDescribed(operation, reply);
        return reply;
    }

    /** Not checked against the description. */
    Reply get(String path) throws IOException, InterruptedException {
        return send(request(path));
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create("http://" + address + path));
    }

    private Reply send(HttpRequest.Builder request) throws IOException, InterruptedException {
        HttpResponse<byte[]> response = http.send(request.build(), HttpResponse.BodyHandlers.ofByteArray());
        return new Reply(response.statusCode(), response);
    }

    private static void assertDescribed(JsonObject operation, Reply reply) {
        JsonObject listed = operation.getAsJsonObject("responses").getAsJsonObject(Integer.toString(reply.status()));
        assertNotNull(listed, () -> "status " + reply.status() + " is not described: " + reply.text());
        JsonObject response = resolve(listed);
        for (String name : reply.http().headers().map().keySet()) {
            if (name.toLowerCase(Locale.ROOT).startsWith("gokafka-")) {
                assertTrue(
                        response.getAsJsonObject("headers").keySet().stream().anyMatch(name::equalsIgnoreCase), name);
            }
        }
        String type = reply.header("Content-Type").split(";", 2)[0];
        assertEquals(response.has("content"), !type.isEmpty(), reply::text);
        if (!type.isEmpty()) {
            JsonObject content = content(response, type);
            if (type.equals("application/json")) {
                assertMatches(content, reply.text());
            }
        }
    }

    private static JsonObject content(JsonObject message, String type) {
        JsonObject content = message.getAsJsonObject("content").getAsJsonObject(type);
        assertNotNull(content, type + " is not described");
        return content;
    }

    /** Follows a {@code $ref}. */
    static JsonObject resolve(JsonObject object) {
        if (!object.has("$ref")) {
            return object;
        }
        JsonObject target = API;
        for (String name : object.get("$ref").getAsString().substring(2).split("/", -1)) {
            target = target.getAsJsonObject(name);
            assertNotNull(target, object::toString);
        }
        return target;
    }

    private static void assertMatches(JsonObject content, String json) {
        JsonObject schema = inline(content.get("schema")).getAsJsonObject();
        assertEquals(List.of(), SCHEMAS.getSchema(schema.toString()).validate(json, InputFormat.JSON), json);
    }

    /** Also forbids unknown fields. The description allows them in responses, because later versions may add some. */
    private static JsonElement inline(JsonElement element) {
        if (element.isJsonArray()) {
            JsonElement copy = element.deepCopy();
            copy.getAsJsonArray().asList().replaceAll(DescribedClient::inline);
            return copy;
        }
        if (!element.isJsonObject()) {
            return element;
        }
        JsonObject copy = new JsonObject();
        for (Map.Entry<String, JsonElement> field :
                resolve(element.getAsJsonObject()).entrySet()) {
            copy.add(field.getKey(), inline(field.getValue()));
        }
        if (copy.has("properties") && !copy.has("additionalProperties")) {
            copy.addProperty("additionalProperties", false);
        }
        return copy;
    }

    @Override
    public void close() {
        http.shutdownNow();
    }
}
