package io.gokafka.client;

import io.gokafka.api.config.ConfigException;
import io.gokafka.api.request.SourceContact;
import io.gokafka.api.source.SourceSettings;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateEncodingException;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Reads the settings with which a link connects to its source from a Kafka client's properties file.
 *
 * {@snippet :
 * var settings = SourceConfigFile.read(java.nio.file.Path.of("kafka.properties"));
 * }
 */
public final class SourceConfigFile {
    private static final String HOST_CHECK = "ssl.endpoint.identification.algorithm";

    private SourceConfigFile() {}

    /**
     * Reads the settings for TLS and SASL, {@code client.id} and {@code request.timeout.ms}, and ignores all others. Trust stores and key
     * stores are read on this machine and converted to PEM text, because a broker never reads a file that a request names.
     *
     * @throws ConfigException if the file, or a file that it names, cannot be used; the message never quotes a secret
     */
    public static SourceSettings read(Path file) {
        KafkaProperties properties = KafkaProperties.read(file);
        Map<String, String> values = new HashMap<>();
        for (String key : List.of(SourceSettings.PLUGIN, "security.protocol", "client.id", "request.timeout.ms")) {
            properties.get(key).ifPresent(value -> values.put(key, value));
        }
        String protocol = values.getOrDefault("security.protocol", "").toUpperCase(Locale.ROOT);
        if (protocol.startsWith("SASL_")) {
            addLogin(properties, values);
        }
        if (protocol.endsWith("SSL")) {
            addTls(properties, values);
        }
        return new SourceSettings(values);
    }

    /**
     * Reads a link's credentials for its source's schema registry, like {@link RegistryConfigFile#read}. Add the result and {@link
     * SourceContact#REGISTRY_URL} to the source's settings.
     *
     * @throws ConfigException if the file, or a file that it names, cannot be used; the message never quotes a secret
     */
    public static Map<String, String> readRegistry(Path file) {
        KafkaProperties properties = RegistryConfigFile.withoutPrefix(KafkaProperties.read(file));
        Map<String, String> values = new HashMap<>();
        for (String key : List.of("basic.auth.user.info", "bearer.auth.token")) {
            properties.get(key).ifPresent(value -> values.put(key, value));
        }
        addTls(properties, values);
        values.remove(HOST_CHECK);
        Map<String, String> prefixed = new HashMap<>();
        values.forEach((key, value) -> prefixed.put(SourceContact.REGISTRY_PREFIX + key, value));
        return prefixed;
    }

    private static void addLogin(KafkaProperties properties, Map<String, String> values) {
        String mechanism = properties
                .get("sasl.mechanism")
                .or(() -> properties.get("sasl.mechanisms"))
                .orElse("GSSAPI"); // the default of Kafka's clients
        values.put("sasl.mechanism", mechanism);
        if (mechanism.equals("PLAIN") || mechanism.startsWith("SCRAM-")) { // the broker names the allowed mechanisms
            for (String part : List.of("username", "password")) {
                values.put("sasl." + part, properties.get("sasl." + part).orElseGet(() -> properties.option(part)));
            }
        }
    }

    private static void addTls(KafkaProperties properties, Map<String, String> values) {
        List<? extends Certificate> authorities = properties.authorities();
        if (!authorities.isEmpty()) {
            values.put("ssl.truststore.certificates", pem(authorities));
        }
        properties.identity().ifPresent(own -> addIdentity(own, values));
        String hostCheck = properties.values().getProperty(HOST_CHECK); // an empty value turns the check off
        if (hostCheck != null) {
            values.put(HOST_CHECK, hostCheck.strip());
        }
    }

    private static void addIdentity(KeyStore.PrivateKeyEntry own, Map<String, String> values) {
        values.put("ssl.keystore.certificate.chain", pem(List.of(own.getCertificateChain())));
        values.put("ssl.keystore.key", pem("PRIVATE KEY", own.getPrivateKey().getEncoded()));
    }

    private static String pem(List<? extends Certificate> certificates) {
        StringBuilder text = new StringBuilder();
        for (Certificate certificate : certificates) {
            try {
                text.append(pem("CERTIFICATE", certificate.getEncoded()));
            } catch (CertificateEncodingException e) {
                throw new ConfigException("cannot encode a certificate as PEM: " + e.getMessage());
            }
        }
        return text.toString();
    }

    private static String pem(String label, byte[] der) {
        return "-----BEGIN " + label + "-----\n"
                + Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(der) + "\n-----END " + label + "-----\n";
    }
}
