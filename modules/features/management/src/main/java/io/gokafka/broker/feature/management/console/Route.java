package io.gokafka.broker.feature.management.console;

import io.gokafka.api.request.RequestException;
import java.util.List;
import java.util.stream.IntStream;

/**
 * One API endpoint.
 *
 * @param path its segments below {@code /api/v1}, where {@code *} matches a name
 */
record Route(String method, List<String> path, Kind kind, Action action) {
    /** What {@link ConsoleAccess} must allow. */
    enum Kind {
        SHOWS,
        SHOWS_RECORDS,
        CHANGES
    }

    /** Returns the object to write as JSON, or throws {@link RequestException}. */
    interface Action {
        Object respond(Call call) throws InterruptedException;
    }

    /** Parses a line such as {@code GET topics/*}. */
    static Route of(String line, Kind kind, Action action) {
        String[] words = line.split(" ");
        return new Route(words[0], List.of(("api/v1/" + words[1]).split("/")), kind, action);
    }

    boolean isAt(List<String> segments) {
        return segments.size() == path.size()
                && IntStream.range(0, path.size())
                        .allMatch(i -> path.get(i).equals("*") || path.get(i).equals(segments.get(i)));
    }

    /** The name in a request's path, or an empty string. */
    String nameIn(List<String> segments) {
        return path.contains("*") ? segments.get(path.indexOf("*")) : "";
    }
}
