package io.gokafka.transport.kafka.source;

import io.gokafka.api.config.ConfigException;
import io.gokafka.api.source.SourceSettings;
import io.gokafka.common.tls.KeyFile;
import io.gokafka.common.tls.TlsContexts;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import javax.net.ssl.SSLContext;

/**
 * The validated settings of a Kafka source. They are user input, so no setting may specify a class, login module, URL or file, and none is
 * passed to the configuration classes of kafka-clients.
 *
 * @param checksHost whether a broker's certificate must match its host name
 * @param timeout how long a broker may be silent
 */
record ConnectionSettings(
        Optional<SSLContext> tls, boolean checksHost, Optional<Login> login, String clientId, Duration timeout) {
    private static final String PROTOCOL = "security.protocol";
    private static final String MECHANISM = "sasl.mechanism";
    private static final String USER = "sasl.username";
    private static final String PASSWORD = "sasl.password";
    private static final String AUTHORITIES = "ssl.truststore.certificates";
    private static final String CHAIN = "ssl.keystore.certificate.chain";
    private static final String KEY = "ssl.keystore.key";
    private static final String HOST_CHECK = "ssl.endpoint.identification.algorithm";
    private static final String CLIENT_ID = "client.id";
    private static final String TIMEOUT = "request.timeout.ms";
    private static final List<String> ALLOWED =
            List.of(PROTOCOL, MECHANISM, USER, PASSWORD, AUTHORITIES, CHAIN, KEY, HOST_CHECK, CLIENT_ID, TIMEOUT);
    private static final int MIN_TIMEOUT_MS = 100;
    private static final int MAX_TIMEOUT_MS = 300_000;
    private static final int MAX_TEXT = 8192;

    /** A user and password for SASL. */
    record Login(String mechanism, String user, String password) {
        @Override
        public String toString() {
            return "user '" + user + "' with " + mechanism;
        }
    }

    /** Throws {@link ConfigException} for invalid settings. Its message never includes a secret. */
    static ConnectionSettings of(SourceSettings settings) {
        Map<String, String> values = settings.values();
        String protocol = choice(values, PROTOCOL, "PLAINTEXT", "SSL", "SASL_PLAINTEXT", "SASL_SSL");
        new TreeSet<>(values.keySet()).forEach(key -> checkAllowed(key, protocol));
        return new ConnectionSettings(
                protocol.endsWith("SSL") ? Optional.of(tls(values)) : Optional.empty(),
                !choice(values, HOST_CHECK, "HTTPS", "").isEmpty(),
                protocol.startsWith("SASL") ? Optional.of(login(values)) : Optional.empty(),
                values.containsKey(CLIENT_ID) ? text(values, CLIENT_ID) : "gokafka-link",
                timeout(values.getOrDefault(TIMEOUT, "10000")));
    }

    private static void checkAllowed(String key, String protocol) {
        if (!ALLOWED.contains(key) && !key.equals(SourceSettings.PLUGIN)) {
            throw new ConfigException("source setting '" + key + "' is not allowed; the allowed settings are "
                    + String.join(", ", ALLOWED)
                    + ". Use --source-config to derive them from a Kafka client properties file");
        }
        if ((key.startsWith("ssl.") && !protocol.endsWith("SSL"))
                || (key.startsWith("sasl.") && !protocol.startsWith("SASL"))) {
            throw new ConfigException("source setting " + key + " has no effect with " + PROTOCOL + "=" + protocol
                    + ": set " + PROTOCOL + " to match the source listener");
        }
    }

    private static SSLContext tls(Map<String, String> values) {
        if (values.containsKey(CHAIN) != values.containsKey(KEY)) {
            throw new ConfigException("source settings " + CHAIN + " and " + KEY + " must be set together");
        }
        return TlsContexts.of(
                pem(values, CHAIN).map(chain -> chain.identity(pem(values, KEY).orElseThrow())),
                TlsContexts.trust(
                        pem(values, AUTHORITIES).map(KeyFile::certificates).orElse(List.of())));
    }

    private static Optional<KeyFile> pem(Map<String, String> values, String key) {
        return Optional.ofNullable(values.get(key)).map(text -> KeyFile.ofText(key, text, ""));
    }

    private static Login login(Map<String, String> values) {
        return new Login(
                choice(values, MECHANISM, "PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512"),
                text(values, USER),
                text(values, PASSWORD));
    }

    /** The first of the allowed values is the default. */
    private static String choice(Map<String, String> values, String key, String... allowed) {
        String value = values.getOrDefault(key, allowed[0]).toUpperCase(Locale.ROOT);
        if (!List.of(allowed).contains(value)) {
            throw new ConfigException("source setting " + key + " must be one of '" + String.join("', '", allowed)
                    + "', not '" + values.get(key) + "'");
        }
        return value;
    }

    private static String text(Map<String, String> values, String key) {
        String value = values.getOrDefault(key, "");
        if (value.isEmpty() || value.length() > MAX_TEXT) {
            throw new ConfigException(
                    "source setting " + key + " is required and must be 1 to " + MAX_TEXT + " characters long");
        }
        return value;
    }

    private static Duration timeout(String text) {
        int millis = text.matches("\\d{1,9}") ? Integer.parseInt(text) : -1;
        if (millis < MIN_TIMEOUT_MS || millis > MAX_TIMEOUT_MS) {
            throw new ConfigException("source setting " + TIMEOUT + " must be between " + MIN_TIMEOUT_MS + " and "
                    + MAX_TIMEOUT_MS + ", not '" + text + "'");
        }
        return Duration.ofMillis(millis);
    }
}
