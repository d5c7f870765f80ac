package io.gokafka.client;

import io.gokafka.api.config.ConfigException;
import io.gokafka.api.security.ClientSecurity;
import io.gokafka.api.tls.KeyFile;
import io.gokafka.api.tls.TlsContexts;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The settings for security in the properties of a Kafka client. Throws {@link ConfigException}, which quotes no secret. */
record KafkaProperties(Path file, Properties values) {
    static KafkaProperties read(Path file) {
        Properties values = new Properties();
        try {
            values.load(new StringReader(text(file).replace("\uFEFF", "")));
        } catch (IOException | IllegalArgumentException e) {
            throw new ConfigException(file + " is no file of properties: " + e.getMessage());
        }
        return new KafkaProperties(file, values);
    }

    Optional<ClientSecurity> security() {
        String protocol = get("security.protocol").orElse("PLAINTEXT").toUpperCase(Locale.ROOT);
        return switch (protocol) {
            case "PLAINTEXT" -> Optional.empty();
            case "SSL" -> Optional.of(tls());
            case "SASL_SSL" -> Optional.of(withLogin(tls()));
            default ->
                throw new ConfigException(
                        file + " has security.protocol=" + protocol + "; this client has PLAINTEXT, SSL and SASL_SSL");
        };
    }

    private ClientSecurity tls() {
        String trustPassword = get("ssl.truststore.password").orElse("");
        String keyPassword =
                get("ssl.keystore.password").or(() -> get("ssl.key.password")).orElse("");
        Optional<KeyFile> trusted =
                inline("ssl.truststore.certificates", "").or(() -> named("ssl.truststore.location", trustPassword));
        Optional<KeyFile> chain =
                inline("ssl.keystore.certificate.chain", "").or(() -> named("ssl.keystore.location", keyPassword));
        return ClientSecurity.of(TlsContexts.of(
                chain.map(own ->
                        own.identity(inline("ssl.keystore.key", keyPassword).orElse(own))),
                TlsContexts.trust(trusted.map(KeyFile::certificates).orElse(List.of()))));
    }

    private ClientSecurity withLogin(ClientSecurity tls) {
        if (!get("sasl.mechanism").orElse("").equals("OAUTHBEARER")) {
            return tls.withPassword(option("username"), option("password"));
        }
        String place = get("sasl.oauthbearer.token.endpoint.url")
                .filter(url -> url.startsWith("file:"))
                .orElseThrow(() -> new ConfigException(file
                        + " needs sasl.oauthbearer.token.endpoint.url=file:PATH: this client does not fetch tokens"));
        String token = text(path(place.substring("file:".length()))).strip();
        return tls.withToken(() -> token);
    }

    private String option(String name) {
        Matcher options = Pattern.compile("(?<!\\w)(\\w++)\\s*+=\\s*(?:([\"'])((?:\\\\.|(?!\\2).)*+)\\2|([^\\s;]+))")
                .matcher(get("sasl.jaas.config").orElse(""));
        return options.results()
                .filter(found -> found.group(1).equals(name))
                .findFirst()
                .map(found ->
                        found.group(3) == null ? found.group(4) : found.group(3).replaceAll("\\\\(.)", "$1"))
                .orElseThrow(() -> new ConfigException(file + " has no " + name + "=\"...\" in sasl.jaas.config"));
    }

    private Optional<KeyFile> inline(String key, String password) {
        return get(key).map(pem -> KeyFile.ofText(key + " of " + file, pem, password));
    }

    private Optional<KeyFile> named(String key, String password) {
        return get(key).map(name -> KeyFile.read(path(name), password));
    }

    private Path path(String name) {
        try {
            return Path.of(name);
        } catch (InvalidPathException e) {
            throw new ConfigException(file + " names a file that cannot exist: " + e.getReason());
        }
    }

    private Optional<String> get(String key) {
        return Optional.ofNullable(values.getProperty(key)).map(String::strip).filter(value -> !value.isEmpty());
    }

    private static String text(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new ConfigException(
                    file + (Files.exists(file) ? " cannot be read as UTF-8 text: " + e : " does not exist"));
        }
    }
}
