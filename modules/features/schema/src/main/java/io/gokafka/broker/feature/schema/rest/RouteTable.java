package io.gokafka.broker.feature.schema.rest;

import io.gokafka.broker.http.HttpAnswer;
import io.gokafka.broker.http.HttpRequest;
import io.gokafka.broker.text.Printable;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Finds the route of a request. Filled by one thread, then read by any. */
final class RouteTable {
    /** Handles the requests for one route. */
    interface Route {
        HttpAnswer respond(RestCall call) throws InterruptedException;
    }

    private record Entry(String method, List<String> pattern, Route route) {
        boolean matches(List<String> path) {
            return pattern.size() == path.size()
                    && IntStream.range(0, path.size())
                            .allMatch(i ->
                                    pattern.get(i).equals("*") || pattern.get(i).equals(path.get(i)));
        }
    }

    private final List<Entry> entries = new ArrayList<>();

    /** Adds a route such as {@code GET /mode/*}, where a star matches one path segment. */
    void add(String methodAndPath, Route route) {
        List<String> parts = List.of(methodAndPath.split(" /|/", 0));
        entries.add(new Entry(parts.getFirst(), parts.subList(1, parts.size()), route));
    }

    /** Newer serializers request {@code /associations} first, and continue after a 404 with a JSON body. */
    Route find(HttpRequest request, List<String> path) {
        String method = request.isGet() ? "GET" : request.method();
        List<Entry> matching =
                entries.stream().filter(each -> each.matches(path)).toList();
        if (matching.isEmpty()) {
            throw new RestError(
                    RestError.NO_ROUTE,
                    "unknown schema registry endpoint " + request
                            + "; see docs/reference/schema-registry.md for the supported endpoints");
        }
        return matching.stream()
                .filter(each -> each.method().equals(method))
                .findFirst()
                .map(Entry::route)
                .orElseThrow(() -> new RestError(
                        RestError.WRONG_METHOD,
                        "this path supports "
                                + matching.stream().map(Entry::method).collect(Collectors.joining(", ")) + ", not "
                                + Printable.text(method)));
    }
}
