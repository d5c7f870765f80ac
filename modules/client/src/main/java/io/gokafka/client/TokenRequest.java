package io.gokafka.client;

import io.gokafka.api.config.ConfigException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/**
 * A request for a token from an OAuth provider.
 *
 * @param grant the grant type, for messages
 * @param form the encoded body
 * @param secret the client's secret or assertion, which must never appear in a message
 */
record TokenRequest(String grant, String form, Optional<String> authorization, String secret) {
    private static final String PREFIX = "sasl.oauthbearer.";
    private static final String CLIENT_CREDENTIALS = "client_credentials";
    private static final String JWT_BEARER = "urn:ietf:params:oauth:grant-type:jwt-bearer";

    /** The requests to try in order; at least one. Rereads the assertion file each time. Throws {@link ConfigException}. */
    static List<TokenRequest> of(KafkaProperties properties) {
        String scope = properties
                .get(PREFIX + "scope")
                .or(() -> properties.findOption("scope"))
                .map(value -> field("scope", value))
                .orElse("");
        return properties
                .get(PREFIX + "assertion.file")
                .map(file -> byAssertion(properties, properties.contentOf(file), scope))
                .orElseGet(() -> List.of(bySecret(properties, scope)));
    }

    /**
     * An assertion either is the grant (RFC 7523, section 2.1) or authenticates the client (section 2.2), which is Kafka's default. If the
     * file does not choose, both are tried.
     */
    private static List<TokenRequest> byAssertion(KafkaProperties properties, String assertion, String scope) {
        Optional<String> id = find(properties, "id", "clientId");
        TokenRequest asGrant = new TokenRequest(
                "jwt-bearer",
                "grant_type=" + encoded(JWT_BEARER) + field("assertion", assertion) + scope,
                Optional.empty(),
                assertion);
        TokenRequest asClient = new TokenRequest(
                CLIENT_CREDENTIALS,
                "grant_type=" + CLIENT_CREDENTIALS
                        + field("client_assertion_type", "urn:ietf:params:oauth:client-assertion-type:jwt-bearer")
                        + field("client_assertion", assertion)
                        + id.map(value -> field("client_id", value)).orElse("") + scope,
                Optional.empty(),
                assertion);
        String named = properties
                .get(PREFIX + "jwt.retriever.class")
                .or(() -> properties.get(PREFIX + "grant.type"))
                .orElse("");
        return switch (named.substring(named.lastIndexOf('.') + 1)) {
            case "JwtBearerJwtRetriever", JWT_BEARER -> List.of(asGrant);
            case "ClientCredentialsJwtRetriever", CLIENT_CREDENTIALS -> List.of(asClient);
            default -> id.isPresent() ? List.of(asClient, asGrant) : List.of(asGrant, asClient);
        };
    }

    /** RFC 6749, section 4.4. */
    private static TokenRequest bySecret(KafkaProperties properties, String scope) {
        String id = required(properties, "id", "clientId");
        String secret = required(properties, "secret", "clientSecret");
        String pair =
                Boolean.parseBoolean(properties.get(PREFIX + "header.urlencode").orElse(""))
                        ? encoded(id) + ":" + encoded(secret)
                        : id + ":" + secret;
        return new TokenRequest(
                CLIENT_CREDENTIALS,
                "grant_type=" + CLIENT_CREDENTIALS + scope,
                Optional.of("Basic " + Base64.getEncoder().encodeToString(pair.getBytes(StandardCharsets.UTF_8))),
                secret);
    }

    private static String required(KafkaProperties properties, String part, String option) {
        return find(properties, part, option)
                .orElseThrow(() -> new ConfigException(properties.file()
                        + (properties.get(PREFIX + "assertion.private.key.file").isPresent()
                                ? " sets a private key, but this client cannot sign assertions; provide a signed assertion with "
                                        + PREFIX + "assertion.file"
                                : " must set " + PREFIX + "client.credentials.client." + part + ", or " + option
                                        + "=\"...\" in sasl.jaas.config")));
    }

    /** Looks under the names of Kafka 4.1, of earlier Kafka clients and of librdkafka. */
    private static Optional<String> find(KafkaProperties properties, String part, String option) {
        return properties
                .get(PREFIX + "client.credentials.client." + part)
                .or(() -> properties.findOption(option))
                .or(() -> properties.get(PREFIX + "client." + part));
    }

    private static String field(String name, String value) {
        return "&" + name + "=" + encoded(value);
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    /** Removes the secret from a provider's text. */
    String redacted(String text) {
        String rest = authorization.map(header -> text.replace(header, "...")).orElse(text);
        return secret.isEmpty() ? rest : rest.replace(secret, "...").replace(encoded(secret), "...");
    }

    @Override
    public String toString() {
        return grant;
    }
}
