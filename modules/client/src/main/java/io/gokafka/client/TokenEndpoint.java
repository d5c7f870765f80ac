package io.gokafka.client;

import io.gokafka.api.config.ConfigException;
import io.gokafka.api.config.ValueMistakes;
import io.gokafka.common.tls.KeyFile;
import io.gokafka.common.tls.TlsContexts;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import javax.net.ssl.HttpsURLConnection;

/**
 * Fetches tokens from an OAuth provider, using Kafka client settings. Throws {@link ConfigException}, whose message never quotes a secret.
 */
record TokenEndpoint(KafkaProperties properties, String url, LongSupplier nanos) {
    static final String URL = "sasl.oauthbearer.token.endpoint.url";

    private static final int BACKOFF_MILLIS = 100;
    private static final int TIMEOUT_MILLIS = 10_000;
    private static final int MAX_RESPONSE_BYTES = 256 << 10;

    /** Blocks until it has a token. If the provider stays unavailable, the exception's cause is an {@link OperationTimeoutException}. */
    RenewedToken.Token fetch() {
        List<TokenRequest> requests = TokenRequest.of(properties);
        List<String> refusals = new ArrayList<>();
        for (TokenRequest request : requests) {
            TokenResponse response = sendWithRetries(request);
            Optional<RenewedToken.Token> token = response.token();
            if (token.isPresent()) {
                return token.get();
            }
            refusals.add(response.describe(request) + (requests.size() > 1 ? " for grant " + request.grant() : ""));
        }
        throw failure("returned " + String.join(", and ", refusals)
                + " instead of a token; check the URL, the client ID and secret, and the scope"
                + ValueMistakes.quotes(requests.getFirst().secret())
                        .map("; "::concat)
                        .orElse(""));
    }

    private TokenResponse sendWithRetries(TokenRequest request) {
        long start = nanos.getAsLong();
        int limit = millis("sasl.login.retry.backoff.max.ms", TIMEOUT_MILLIS);
        for (long backoff = Math.max(1, millis("sasl.login.retry.backoff.ms", BACKOFF_MILLIS)); ; backoff *= 2) {
            String problem;
            try {
                TokenResponse response = send(request);
                if (!response.isRetriable()) {
                    return response;
                }
                problem = "returned " + response.describe(request);
            } catch (IOException | IllegalArgumentException e) {
                problem = "is unreachable: " + e.getMessage();
                if (e.getCause() instanceof CertificateException) {
                    throw failure(problem + "; set https.ca.location to the provider's CA");
                }
                if (e instanceof IllegalArgumentException) {
                    throw failure(problem);
                }
            }
            long left = limit - TimeUnit.NANOSECONDS.toMillis(nanos.getAsLong() - start);
            if (left <= 0 || !pause(Math.min(backoff, left))) {
                ConfigException failure =
                        failure(problem + "; try again later, or raise sasl.login.retry.backoff.max.ms");
                failure.initCause(new OperationTimeoutException("no token received within " + limit + " ms", null));
                throw failure;
            }
        }
    }

    /** Returns false if the thread is interrupted. */
    private static boolean pause(long millis) {
        try {
            Thread.sleep(millis);
            return true;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private int millis(String key, int defaultMillis) {
        String value = properties.get(key).orElse(Integer.toString(defaultMillis));
        if (!value.matches("\\d{1,9}")) {
            throw new ConfigException(key + " in " + properties.file() + " is '" + value
                    + "'; must be between 0 and 999999999 milliseconds");
        }
        return Integer.parseInt(value);
    }

    private HttpURLConnection open() throws IOException {
        if (!url.matches("https?://.+")) {
            throw new ConfigException(URL + " in " + properties.file() + " must start with https://, http:// or file:");
        }
        HttpURLConnection connection =
                (HttpURLConnection) URI.create(url).toURL().openConnection();
        if (connection instanceof HttpsURLConnection secured) {
            secured.setSSLSocketFactory(
                    TlsContexts.of(properties.options().identity(), TlsContexts.trust(authorities()))
                            .getSocketFactory());
        }
        connection.setConnectTimeout(millis("sasl.login.connect.timeout.ms", TIMEOUT_MILLIS));
        connection.setReadTimeout(millis("sasl.login.read.timeout.ms", TIMEOUT_MILLIS));
        // A redirect would carry the secret to another address.
        connection.setInstanceFollowRedirects(false);
        connection.setRequestProperty("Accept", "application/json");
        connection.setDoOutput(true);
        return connection;
    }

    /** The provider's own CA, if the file names one. Otherwise the public CAs and the brokers' CA. */
    private List<X509Certificate> authorities() {
        return Optional.of(properties.options().authorities())
                .filter(named -> !named.isEmpty())
                .or(() -> properties.trustedFile("https.ca.location").map(KeyFile::certificates))
                .orElseGet(() -> Stream.concat(
                                Stream.of(TlsContexts.trust(List.of()).getAcceptedIssuers()),
                                properties.authorities().stream())
                        .toList());
    }

    private TokenResponse send(TokenRequest request) throws IOException {
        HttpURLConnection connection = open();
        try {
            request.authorization().ifPresent(header -> connection.setRequestProperty("Authorization", header));
            try (OutputStream out = connection.getOutputStream()) {
                out.write(request.form().getBytes(StandardCharsets.UTF_8));
            }
            int status = connection.getResponseCode();
            try (InputStream in = status < HttpURLConnection.HTTP_BAD_REQUEST
                    ? connection.getInputStream()
                    : connection.getErrorStream()) {
                return new TokenResponse(
                        status,
                        in == null ? "" : new String(in.readNBytes(MAX_RESPONSE_BYTES), StandardCharsets.UTF_8));
            }
        } finally {
            connection.disconnect();
        }
    }

    private ConfigException failure(String what) {
        return new ConfigException("the token endpoint " + url.replaceAll("(?<=//)[^/]*@|\\?.*", "") + " " + what);
    }
}
