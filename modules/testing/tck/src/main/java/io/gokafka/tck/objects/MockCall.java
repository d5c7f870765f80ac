package io.gokafka.tck.objects;

import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.stream.Stream;

/** A request to {@link S3Mock}. */
record MockCall(HttpExchange exchange, byte[] body) {
    /** An error response. */
    static final class Refusal extends RuntimeException {
        private static final long serialVersionUID = 1L;

        final int status;
        final String code;

        Refusal(int status, String code, String message) {
            super(message);
            this.status = status;
            this.code = code;
        }
    }

    static void refuseIf(boolean isRefused, int status, String code) {
        if (isRefused) {
            throw new Refusal(status, code, code);
        }
    }

    static void denyIf(boolean isDenied) {
        refuseIf(isDenied, 403, "AccessDenied");
    }

    static String xml(String tag, Object content) {
        return "<" + tag + ">" + content + "</" + tag + ">";
    }

    boolean isForSts() {
        return exchange.getRequestMethod().equals("POST");
    }

    /** Empty for a missing header. */
    String header(String name) {
        return Objects.requireNonNullElse(exchange.getRequestHeaders().getFirst(name), "");
    }

    /** A form or query parameter; empty if it is missing. */
    String parameter(String name) {
        String all = isForSts()
                ? new String(body, StandardCharsets.UTF_8)
                : Objects.requireNonNullElse(exchange.getRequestURI().getRawQuery(), "");
        return Stream.of(all.split("&"))
                .filter(pair -> pair.startsWith(name + "="))
                .map(pair -> URLDecoder.decode(pair.substring(name.length() + 1), StandardCharsets.UTF_8))
                .findFirst()
                .orElse("");
    }

    void answerHeader(String name, String value) {
        exchange.getResponseHeaders().set(name, value);
    }

    void answer(int status, String text) throws IOException {
        answer(status, text.getBytes(StandardCharsets.UTF_8));
    }

    void answer(int status, byte[] content) throws IOException {
        exchange.sendResponseHeaders(status, content.length == 0 ? -1 : content.length);
        if (content.length > 0) {
            exchange.getResponseBody().write(content);
        }
    }

    void answer(Refusal refusal) throws IOException {
        String error = xml("Error", xml("Code", refusal.code) + xml("Message", String.valueOf(refusal.getMessage())));
        answer(refusal.status, isForSts() ? xml("ErrorResponse", error) : error);
    }
}
