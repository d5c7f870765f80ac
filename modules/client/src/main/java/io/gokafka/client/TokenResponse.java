package io.gokafka.client;

import java.time.Duration;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** An OAuth provider's response (RFC 6749, section 5). Immutable. */
record TokenResponse(int status, String json) {
    private static final int MAX_DESCRIPTION_LENGTH = 300;
    private static final Pattern ESCAPE = Pattern.compile("\\\\(?:u(\\p{XDigit}{4})|(.))");

    Optional<RenewedToken.Token> token() {
        Duration lifetime = field("expires_in", "\"?(\\d{1,9})")
                .map(seconds -> Duration.ofSeconds(Long.parseLong(seconds)))
                .orElse(RenewedToken.USUAL_LIFETIME);
        return field("access_token", "\"([\\w.=-]++)").map(text -> new RenewedToken.Token(text, lifetime));
    }

    /** Whether the same request may succeed later. */
    boolean isRetriable() {
        return status == 408 || status == 429 || (status >= 500 && status != 501 && status != 505);
    }

    /** A one-line description, such as {@code 401 (invalid_client: the secret has expired)}. */
    String describe(TokenRequest request) {
        String cause = Stream.of("error", "error_description")
                .flatMap(name -> field(name, "\"((?:[^\"\\\\]|\\\\.)++)").stream())
                .map(text -> request.redacted(unescaped(text)).replaceAll("[\\p{C}\\s]++", " "))
                .collect(Collectors.joining(": "));
        return status
                + (cause.isEmpty()
                        ? ""
                        : " (" + cause.substring(0, Math.min(cause.length(), MAX_DESCRIPTION_LENGTH)) + ")");
    }

    private Optional<String> field(String name, String form) {
        return Pattern.compile("\"" + name + "\"\\s*+:\\s*+" + form)
                .matcher(json)
                .results()
                .findFirst()
                .map(found -> found.group(1));
    }

    private static String unescaped(String text) {
        return ESCAPE.matcher(text)
                .replaceAll(found -> Matcher.quoteReplacement(
                        found.group(1) == null
                                ? found.group(2).replaceAll("[bfnrt]", " ")
                                : Character.toString(Integer.parseInt(found.group(1), 16))));
    }

    /** Omits the body, which may contain a token. */
    @Override
    public String toString() {
        return "status " + status;
    }
}
