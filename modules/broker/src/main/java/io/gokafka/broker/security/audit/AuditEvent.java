package io.gokafka.broker.security.audit;

import io.gokafka.api.security.Right;
import io.gokafka.broker.group.text.Printable;
import io.gokafka.broker.http.Json;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Something that a client did or tried.
 *
 * @param allowed false when it was refused
 * @param user who; empty when that is not known
 * @param host the IP address that it came from
 * @param clientId what the client calls itself; may be empty
 * @param request the kind of request, {@code Login} or {@code Connection}
 * @param right the right that was checked
 * @param detail what was to be changed, or why it was refused; may be empty
 */
public record AuditEvent(
        boolean allowed,
        String user,
        String host,
        String clientId,
        String request,
        Optional<Right> right,
        String detail) {
    /** The fields that have a value, in their order. Texts of clients are cut, and their control characters are spelled out. */
    Map<String, String> fields() {
        Map<String, String> fields = new LinkedHashMap<>();
        fields.put("outcome", allowed ? "allowed" : "refused");
        fields.put("user", Printable.text(user));
        fields.put("host", host);
        fields.put("client", Printable.text(clientId));
        fields.put("request", request);
        right.ifPresent(checked -> {
            fields.put("operation", checked.operation().text());
            fields.put("resource", checked.type().text());
            fields.put("name", Printable.text(checked.name()));
        });
        fields.put("detail", Printable.message(detail));
        fields.values().removeIf(String::isEmpty);
        return fields;
    }

    /** Roughly the memory that it keeps alive, in bytes. */
    int weight() {
        return 300
                + user.length()
                + clientId.length()
                + detail.length()
                + right.map(each -> each.name().length()).orElse(0);
    }

    /** As {@code key=value} pairs. A value that could be taken for more than one is quoted as in JSON. */
    static String text(Map<String, String> fields) {
        return fields.entrySet().stream()
                .map(field -> field.getKey() + "=" + quoted(field.getValue()))
                .collect(Collectors.joining(" "));
    }

    private static String quoted(String value) {
        return value.matches("[\\w.:@/*-]+") ? value : Json.of(value).strip();
    }
}
