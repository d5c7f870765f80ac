package io.gokafka.client;

import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** An OAuth provider's response (RFC 6749, section 5). Immutable. */
record TokenResponse(int status, String json) {
    private static final int MAX_DESCRIPTION_LENGTH = 300;
    private static final Pattern SECONDS = Pattern.compile("\\d{1,9}");

    /** The token goes into an HTTP header, so it may contain only the characters that RFC 6750 (section 2.1) allows. */
    private static final Pattern BEARER_TOKEN = Pattern.compile("[\\w.~+/=-]+");

    Optional<RenewedToken.Token> token() {
        Duration lifetime = field("expires_in")
                .map(SECONDS::matcher)
                .filter(Matcher::lookingAt)
                .map(seconds -> Duration.ofSeconds(Long.parseLong(seconds.group())))
                .orElse(RenewedToken.DEFAULT_LIFETIME);
        return field("access_token")
                .filter(BEARER_TOKEN.asMatchPredicate())
                .map(text -> new RenewedToken.Token(text, lifetime));
    }

    /** Whether the same request may succeed later. */
    boolean isRetriable() {
        return status == 408 || status == 429 || (status >= 500 && status != 501 && status != 505);
    }

    /** A one-line description, such as {@code 401 (invalid_client: the secret has expired)}. */
    String describe(TokenRequest request) {
        String cause = Stream.of("error", "error_description")
                .flatMap(name -> field(name).stream())
                .filter(text -> !text.isEmpty())
                .map(text -> request.redacted(text).replaceAll("[\\p{C}\\s]++", " "))
                .collect(Collectors.joining(": "));
        return status
                + (cause.isEmpty()
                        ? ""
                        : " (" + cause.substring(0, Math.min(cause.length(), MAX_DESCRIPTION_LENGTH)) + ")");
    }

    /** Empty if the body has no such field or is not a JSON object, as with a proxy's error page. */
    private Optional<String> field(String name) {
        try {
            return JsonParser.parseString(json) instanceof JsonObject body
                            && body.get(name) instanceof JsonPrimitive value
                    ? Optional.of(value.getAsString())
                    : Optional.empty();
        } catch (JsonParseException _) {
            return Optional.empty();
        }
    }

    /** Omits the body, which may contain a token. */
    @Override
    public String toString() {
        return "status " + status;
    }
}
