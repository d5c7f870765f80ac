package io.gokafka.client;

import io.gokafka.api.config.ConfigException;
import io.gokafka.api.security.ClientSecurity;
import io.gokafka.common.tls.TlsContexts;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Properties;

/**
 * Reads the credentials and certificates for another schema registry from a properties file for that registry's clients.
 *
 * {@snippet :
 * ClientSecurity login = RegistryConfigFile.read(java.nio.file.Path.of("registry.properties"));
 * }
 */
public final class RegistryConfigFile {
    private static final String PREFIX = "schema.registry.";

    private RegistryConfigFile() {}

    /**
     * Reads {@code basic.auth.user.info}, {@code bearer.auth.token} and the {@code ssl.} settings of Kafka's clients, and ignores all
     * others. A name prefixed with {@code schema.registry.} overrides the unprefixed one.
     *
     * @throws ConfigException if the file, or a file that it names, cannot be used; the message never quotes a secret
     */
    public static ClientSecurity read(Path file) {
        KafkaProperties properties = withoutPrefix(KafkaProperties.read(file));
        ClientSecurity tls =
                ClientSecurity.of(TlsContexts.of(properties.identity(), TlsContexts.trust(properties.authorities())));
        Optional<String> login = properties.get("basic.auth.user.info");
        if (login.isEmpty()) {
            return properties
                    .get("bearer.auth.token")
                    .map(token -> tls.withToken(() -> token))
                    .orElse(tls);
        }
        int colon = login.get().indexOf(':');
        if (colon < 0) {
            throw new ConfigException("basic.auth.user.info in " + file + " must have the form USER:PASSWORD");
        }
        return tls.withPassword(login.get().substring(0, colon), login.get().substring(colon + 1));
    }

    static KafkaProperties withoutPrefix(KafkaProperties all) {
        Properties values = new Properties();
        values.putAll(all.values());
        for (String name : all.values().stringPropertyNames()) {
            if (name.startsWith(PREFIX)) {
                values.setProperty(name.substring(PREFIX.length()), all.values().getProperty(name));
            }
        }
        return new KafkaProperties(all.file(), values);
    }
}
