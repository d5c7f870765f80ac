package io.gokafka.broker.feature.schema.rest;

import io.gokafka.api.request.Request;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.Requests;
import io.gokafka.api.request.Response;
import io.gokafka.api.request.SchemaSettings;
import io.gokafka.api.request.SchemaVersion;
import io.gokafka.broker.http.HttpAnswer;
import io.gokafka.broker.http.HttpRequest;
import io.gokafka.broker.http.Json;
import io.gokafka.broker.http.JsonBody;
import io.gokafka.broker.text.Printable;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;

/**
 * One authenticated request to the REST API. Single-threaded.
 *
 * @param path the decoded path segments
 * @param parameters the query parameters. Routes ignore those that they do not know
 */
record RestCall(
        HttpRequest http, List<String> path, Map<String, String> parameters, RequestContext client, Requests broker) {
    static final String MEDIA_TYPE = "application/vnd.schemaregistry.v1+json";

    /** What newer clients put before a subject of the default context. */
    private static final String DEFAULT_CONTEXT = ":.:";

    /** What newer clients use as a prefix for the subjects of all contexts. */
    private static final String ALL_CONTEXTS = ":*:";

    /** Sends a request to the broker, which checks the client's permissions, and waits for the response. */
    <R extends Response> R ask(Request<R> request) throws InterruptedException {
        CompletableFuture<R> response = broker.submit(request, client);
        try {
            return response.get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RequestException rejected
                    ? rejected
                    : new IllegalStateException(e.getCause());
        } finally {
            response.cancel(true);
        }
    }

    /** The subject in a path segment, or the whole registry if the path is shorter. */
    String subject(int index) {
        return index < path.size() ? withoutContext(path.get(index)) : SchemaSettings.REGISTRY;
    }

    /** The parameter {@code subjectPrefix}. */
    String prefix() {
        String prefix = parameters.getOrDefault("subjectPrefix", "");
        return prefix.startsWith(ALL_CONTEXTS) ? prefix.substring(ALL_CONTEXTS.length()) : withoutContext(prefix);
    }

    static String withoutContext(String subject) {
        return subject.startsWith(DEFAULT_CONTEXT) ? subject.substring(DEFAULT_CONTEXT.length()) : subject;
    }

    int version(int index) {
        String text = path.get(index);
        return text.equalsIgnoreCase("latest")
                ? SchemaVersion.LATEST
                : number(text)
                        .filter(version -> version >= 1 || version == SchemaVersion.LATEST)
                        .orElseThrow(() -> new RestError(
                                RestError.INVALID_VERSION,
                                "the version must be a number from 1 to " + Integer.MAX_VALUE
                                        + ", 'latest' or -1, not '" + Printable.text(text) + "'"));
    }

    int id(int index) {
        String text = path.get(index);
        return number(text)
                .orElseThrow(() -> new RestError(
                        RestError.UNKNOWN_SCHEMA,
                        "no schema found with ID '" + Printable.text(text) + "'; the ID must be a number"));
    }

    UUID guid(int index) {
        String text = path.get(index);
        return guid(text)
                .orElseThrow(() -> new RestError(
                        RestError.UNKNOWN_SCHEMA,
                        "no schema found with GUID '" + Printable.text(text) + "'; the GUID must be a UUID"));
    }

    /** Confluent's registry also accepts a GUID without hyphens. */
    static Optional<UUID> guid(String text) {
        String digits = text.replace("-", "");
        return digits.length() == 32 && digits.chars().allMatch(HexFormat::isHexDigit)
                ? Optional.of(new UUID(
                        HexFormat.fromHexDigitsToLong(digits, 0, 16), HexFormat.fromHexDigitsToLong(digits, 16, 32)))
                : Optional.empty();
    }

    /** Python's client writes {@code True}. */
    boolean flag(String name) {
        return Boolean.parseBoolean(parameters.get(name));
    }

    /** Whether soft-deleted entries are listed, alone or with the others. */
    boolean includesDeleted() {
        return flag("deleted") || flag("deletedOnly");
    }

    /** Applies the parameters {@code offset} and {@code limit}. */
    <T> List<T> window(Stream<T> all) {
        return all.skip(offset()).limit(limit()).toList();
    }

    long offset() {
        return Math.max(0, numberParameter("offset", 0));
    }

    /** A negative limit means unlimited. */
    long limit() {
        int limit = numberParameter("limit", -1);
        return limit < 0 ? Integer.MAX_VALUE : limit;
    }

    private int numberParameter(String name, int byDefault) {
        String text = parameters.getOrDefault(name, "");
        return text.isEmpty()
                ? byDefault
                : number(text)
                        .orElseThrow(() -> new RestError(
                                RestError.BAD_REQUEST,
                                "parameter " + name + " must be a number, not '" + Printable.text(text) + "'"));
    }

    private static Optional<Integer> number(String text) {
        try {
            return Optional.of(Integer.parseInt(text));
        } catch (NumberFormatException _) {
            return Optional.empty();
        }
    }

    /** Waits for the body, and parses it. Call it once. */
    RestBody body() {
        byte[] bytes = http.body().get();
        return new RestBody(http.peer().compute(() -> JsonBody.parse(bytes)));
    }

    /** A response whose size does not depend on the number of subjects. */
    static HttpAnswer json(Object value) {
        return HttpAnswer.of(HttpAnswer.OK, MEDIA_TYPE, Json.of(value).stripTrailing());
    }

    /** A long list is written off the virtual thread. */
    HttpAnswer list(List<?> values) {
        return http.peer().compute(() -> json(values)).compressedFor(http);
    }
}
