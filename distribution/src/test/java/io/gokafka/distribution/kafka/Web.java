package io.gokafka.distribution.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.nimbusds.jose.util.JSONObjectUtils;
import io.gokafka.distribution.BrokerNode;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Map;

/** A broker's HTTP port, as a script uses it. Single quotes in a body stand for double ones. */
record Web(BrokerNode node) {
    private static final HttpClient CLIENT =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    HttpResponse<String> send(String method, String path, String body, String... headers) throws Exception {
        return CLIENT.send(
                HttpRequest.newBuilder(URI.create("http://" + node.http() + path))
                        .headers(headers)
                        .method(method, HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')))
                        .build(),
                HttpResponse.BodyHandlers.ofString());
    }

    HttpResponse<String> api(String method, String path, String body) throws Exception {
        return send(method, "/api/v1/" + path, body, "Gokafka-Console", "1");
    }

    /** The answer to a call that must succeed. */
    Map<String, Object> json(String method, String path, String body) throws Exception {
        HttpResponse<String> answer = api(method, path, body);
        assertEquals(200, answer.statusCode(), answer::body);
        return JSONObjectUtils.parse(answer.body());
    }

    String get(String path) throws Exception {
        return send("GET", path, "", "Accept", "*/*").body();
    }

    static String encoded(String text) {
        return URLEncoder.encode(text, UTF_8).replace("+", "%20");
    }
}
