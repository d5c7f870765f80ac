package io.gokafka.broker.feature.rest;

import io.gokafka.broker.http.HttpAnswer;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Objects;

/** Serves the API's description, which {@code JobRoutesTest} checks against the routes and their responses. */
final class OpenApi {
    private OpenApi() {}

    static void addTo(Routes routes) {
        routes.add(
                "GET",
                "/v1/openapi.json",
                _ -> new HttpAnswer(HttpAnswer.OK, "application/json; charset=utf-8", document(), Map.of()));
    }

    static byte[] document() {
        try (InputStream in = Objects.requireNonNull(OpenApi.class.getResourceAsStream("openapi.json"))) {
            return in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
