package io.gokafka.client;

import io.gokafka.api.HostPort;
import io.gokafka.api.config.ConfigException;
import io.gokafka.api.config.ValueMistakes;
import io.gokafka.api.security.ClientSecurity;
import io.gokafka.common.file.FileErrors;
import io.gokafka.common.text.InvalidTextException;
import io.gokafka.common.text.TextFiles;
import io.gokafka.common.tls.KeyFile;
import io.gokafka.common.tls.TlsContexts;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The addresses and security settings in a Kafka client's properties file, under the Java client's or librdkafka's names. Methods throw
 * {@link ConfigException}, whose message never quotes a secret.
 */
record KafkaProperties(Path file, Properties values) {
    private static final Pattern LIBRDKAFKA_KEY = Pattern.compile(
            "\\s*(sasl\\.(username|password|oauthbearer\\.client\\.(id|secret))|(ssl|https)\\.(ca|certificate|key)\\.location)\\s*=");
    private static final Pattern KEY_PASSWORD = Pattern.compile("\\s*ssl\\.key(store)?\\.password\\s*=");

    private static final Pattern JAAS_OPTION =
            Pattern.compile("(?<![\\w.])([\\w.]++)\\s*+=\\s*(?:([\"'])((?:\\\\.|(?!\\2).)*+)\\2|([^\\s;]+))");

    static KafkaProperties read(Path file) {
        Properties values = new Properties();
        try {
            values.load(new StringReader(withJavaEscapes(
                    text(file).lines().map(ValueMistakes::withBareKey).collect(Collectors.joining("\n")))));
        } catch (IOException | IllegalArgumentException e) {
            throw new ConfigException(file + " is not a valid properties file: " + e.getMessage());
        }
        return new KafkaProperties(file, values);
    }

    /**
     * kcat treats a backslash as an ordinary character. Key passwords have the same name in both clients, so the other lines decide which
     * syntax they use.
     */
    private static String withJavaEscapes(String text) {
        boolean isKcatFile =
                text.lines().anyMatch(line -> LIBRDKAFKA_KEY.matcher(line).lookingAt());
        return text.lines()
                .map(line -> LIBRDKAFKA_KEY.matcher(line).lookingAt()
                                || (isKcatFile && KEY_PASSWORD.matcher(line).lookingAt())
                        ? withLiteralBackslashes(line)
                        : line)
                .collect(Collectors.joining("\n"));
    }

    /** If every backslash on the line is doubled, each pair counts as one, as in Java's syntax. */
    private static String withLiteralBackslashes(String line) {
        return line.replace("\\\\", "").contains("\\") ? line.replace("\\", "\\\\") : line;
    }

    /** Kafka's clients allow a protocol before an address, and empty items. */
    List<HostPort> bootstrapServers() {
        String list = unquoted("bootstrap.servers")
                .or(() -> unquoted("metadata.broker.list"))
                .orElse("");
        try {
            return Arrays.stream(list.split(","))
                    .map(address -> address.strip().replaceFirst("^\\w+://", ""))
                    .filter(address -> !address.isEmpty())
                    .map(HostPort::parse)
                    .toList();
        } catch (IllegalArgumentException e) {
            throw new ConfigException("bootstrap.servers in " + file + ": "
                    + ValueMistakes.advice(list).orElse(e.getMessage()));
        }
    }

    Optional<ClientSecurity> security() {
        String protocol = unquoted("security.protocol").orElse("PLAINTEXT").toUpperCase(Locale.ROOT);
        return switch (protocol) {
            case "PLAINTEXT" -> Optional.empty();
            case "SSL" -> Optional.of(tls());
            case "SASL_SSL" -> Optional.of(withLogin(tls()));
            case "SASL_PLAINTEXT" ->
                throw new ConfigException(
                        file
                                + " sets security.protocol=SASL_PLAINTEXT, but gRPC accepts credentials only over TLS; keep the credentials, set security.protocol=SASL_SSL, and point ssl.truststore.location at the brokers' CA");
            default ->
                throw new ConfigException(file + " sets security.protocol=" + protocol
                        + "; this client supports PLAINTEXT, SSL and SASL_SSL");
        };
    }

    private ClientSecurity tls() {
        return ClientSecurity.of(TlsContexts.of(identity(), TlsContexts.trust(authorities())));
    }

    /** The trusted certificates; empty if the file names no trust store. */
    List<X509Certificate> authorities() {
        String password = get("ssl.truststore.password").orElse("");
        return inline("ssl.truststore.certificates", "")
                .or(() -> named("ssl.truststore.location", password))
                .or(() -> trustedFile("ssl.ca.location"))
                .map(KeyFile::certificates)
                .orElse(List.of());
    }

    /** The client's own key and certificates. */
    Optional<KeyStore.PrivateKeyEntry> identity() {
        String password =
                get("ssl.keystore.password").or(() -> get("ssl.key.password")).orElse("");
        return inline("ssl.keystore.certificate.chain", "")
                .or(() -> named("ssl.keystore.location", password))
                .or(() -> named("ssl.certificate.location", ""))
                .map(own -> own.identity(inline("ssl.keystore.key", password)
                        .or(() -> named("ssl.key.location", password))
                        .orElse(own)));
    }

    Optional<String> tokenEndpoint() {
        boolean logsIn = unquoted("security.protocol").orElse("").equalsIgnoreCase("SASL_SSL");
        return logsIn && usesOauth() ? unquoted(TokenEndpoint.URL) : Optional.empty();
    }

    private boolean usesOauth() {
        return unquoted("sasl.mechanism")
                .or(() -> unquoted("sasl.mechanisms"))
                .orElse("")
                .equals("OAUTHBEARER");
    }

    private ClientSecurity withLogin(ClientSecurity tls) {
        if (!usesOauth()) {
            return tls.withPassword(login("username"), login("password"));
        }
        String endpoint = unquoted(TokenEndpoint.URL)
                .orElseThrow(() -> new ConfigException(file + " must set " + TokenEndpoint.URL
                        + " to the provider's URL, or to file:PATH for a token file"));
        return tls.withToken(RenewedToken.of(
                endpoint.startsWith("file:")
                        ? () -> new RenewedToken.Token(
                                contentOf(endpoint.substring("file:".length())), RenewedToken.DEFAULT_LIFETIME)
                        : new TokenEndpoint(this, endpoint, System::nanoTime)::fetch));
    }

    /** The text of a file that a setting names. */
    String contentOf(String name) {
        return text(path(name)).strip();
    }

    String login(String name) {
        return get("sasl." + name)
                .filter(_ -> get("sasl.jaas.config").isEmpty())
                .orElseGet(() -> option(name));
    }

    /** In librdkafka, a directory or the word "probe" means the system's CAs. */
    Optional<KeyFile> trustedFile(String key) {
        return unquoted(key)
                .filter(name -> !name.equals("probe") && !Files.isDirectory(path(name)))
                .flatMap(_ -> named(key, ""));
    }

    String option(String name) {
        return findOption(name)
                .orElseThrow(() -> new ConfigException(file + " is missing " + name + "=\"...\" in sasl.jaas.config"));
    }

    Optional<String> findOption(String name) {
        return Optional.ofNullable(options().values().getProperty(name));
    }

    /** The options in {@code sasl.jaas.config}. Its {@code ssl.*} options apply to the OAuth provider. */
    KafkaProperties options() {
        Properties options = new Properties();
        JAAS_OPTION
                .matcher(get("sasl.jaas.config").orElse(""))
                .results()
                .forEach(found -> options.putIfAbsent(
                        found.group(1),
                        found.group(3) == null ? found.group(4) : found.group(3).replaceAll("\\\\(.)", "$1")));
        return new KafkaProperties(file, options);
    }

    private Optional<KeyFile> inline(String key, String password) {
        return get(key).map(pem -> KeyFile.ofText(key + " in " + file, pem, password));
    }

    private Optional<KeyFile> named(String key, String password) {
        return unquoted(key).map(name -> KeyFile.read(path(name), password));
    }

    Path path(String name) {
        try {
            return Path.of(name);
        } catch (InvalidPathException e) {
            throw new ConfigException(file + " contains an invalid path: " + e.getReason());
        }
    }

    /** Strips quotes. Not for passwords, which may really start with one. */
    private Optional<String> unquoted(String key) {
        return get(key).map(value -> value.replaceFirst("^([\"'])(.*)\\1$", "$2"));
    }

    Optional<String> get(String key) {
        return Optional.ofNullable(values.getProperty(key)).map(String::strip).filter(value -> !value.isEmpty());
    }

    private static String text(Path file) {
        try {
            return TextFiles.read(file);
        } catch (InvalidTextException e) {
            throw new ConfigException(Objects.requireNonNull(e.getMessage()));
        } catch (IOException e) {
            throw new ConfigException(
                    Files.exists(file)
                            ? "cannot read " + file + ": " + FileErrors.explain(e)
                            : file + " does not exist");
        }
    }
}
