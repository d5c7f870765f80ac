package io.gokafka.broker.feature.rest;

import io.gokafka.broker.http.HttpAnswer;
import io.gokafka.broker.http.HttpRequest;
import java.util.ArrayList;
import java.util.List;

/** Finds the route of a request. Filled by one thread, then read by any. */
final class Routes {
    /** Handles the requests for one route, on a virtual thread. It fails by throwing a {@link RestError} or a {@code RequestException}. */
    interface Route {
        HttpAnswer respond(RestCall call) throws InterruptedException;
    }

    /**
     * A route with the name of its queue or topic.
     *
     * @param name the decoded path segment in place of the braces; empty if the path has none
     */
    record Match(Route route, String name) {}

    private record Entry(String method, String path, List<String> pattern, Route route) {
        boolean matches(List<String> segments) {
            if (pattern.size() != segments.size()) {
                return false;
            }
            for (int i = 0; i < segments.size(); i++) {
                if (!isVariable(i) && !pattern.get(i).equals(segments.get(i))) {
                    return false;
                }
            }
            return true;
        }

        String nameIn(List<String> segments) {
            for (int i = 0; i < segments.size(); i++) {
                if (isVariable(i)) {
                    return segments.get(i);
                }
            }
            return "";
        }

        private boolean isVariable(int index) {
            return pattern.get(index).startsWith("{");
        }
    }

    private final List<Entry> entries = new ArrayList<>();

    /** Adds a route. A path such as {@code /v1/queues/{queue}/receive} has one method and at most one variable. */
    void add(String method, String path, Route route) {
        entries.add(new Entry(method, path, List.of(path.substring(1).split("/", -1)), route));
    }

    /** Each route's method and path, separated by a space. */
    List<String> all() {
        return entries.stream()
                .map(entry -> entry.method() + " " + entry.path())
                .toList();
    }

    Match find(HttpRequest request) {
        // A base URL with a trailing slash makes clients send paths that start with a double slash.
        List<String> segments =
                request.segments().stream().dropWhile(String::isEmpty).toList();
        for (Entry entry : entries) {
            if (entry.matches(segments)) {
                if (!entry.method().equals(request.isGet() ? "GET" : request.method())) {
                    throw RestError.wrongMethod(entry.method());
                }
                return new Match(entry.route(), entry.nameIn(segments));
            }
        }
        throw new RestError(
                404, "UNKNOWN_ROUTE", "unknown route " + request + "; the routes are " + String.join(", ", all()));
    }
}
