package io.gokafka.broker.feature.links.control;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.source.SourceException;
import io.gokafka.broker.text.Printable;
import java.util.Collection;
import java.util.stream.Collectors;

/** Errors and message helpers for link requests. */
final class LinkErrors {
    private static final int MAX_NAMES = 3;

    private LinkErrors() {}

    static RequestException invalid(String message) {
        return new RequestException(ErrorCode.INVALID_REQUEST, message);
    }

    static RequestException ofSource(SourceException failure) {
        return new RequestException(ErrorCode.SOURCE_FAILED, text(failure));
    }

    /** A failure's message, parts of which come from the source. */
    static String text(RuntimeException failure) {
        return Printable.message(String.valueOf(failure.getMessage()));
    }

    /** For example, "a, b, c and 7 more". */
    static String some(Collection<?> names) {
        return some(names, MAX_NAMES);
    }

    static String some(Collection<?> names, int most) {
        String first = names.stream()
                .limit(most)
                .map(name -> Printable.text(name.toString()))
                .collect(Collectors.joining(", "));
        return names.size() > most ? first + " and " + (names.size() - most) + " more" : first;
    }

    /** For example, "1 topic" or "2 topics". */
    static String plural(long count, String noun) {
        return count + " " + noun + (count == 1 ? "" : "s");
    }
}
