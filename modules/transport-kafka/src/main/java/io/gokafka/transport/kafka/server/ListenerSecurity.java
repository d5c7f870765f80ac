package io.gokafka.transport.kafka.server;

import io.gokafka.api.access.Security;
import io.gokafka.api.config.ConfigException;
import io.gokafka.api.config.ConfigKey;
import io.gokafka.api.config.Settings;
import io.gokafka.transport.kafka.api.Endpoint;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The listeners' security settings.
 *
 * @param first the protocol for {@code kafka-addr}, if set
 * @param named the protocols that are set for other listeners, by name
 * @param needsCertificate whether an SSL listener rejects clients without a certificate
 * @param trusted the SASL_PLAINTEXT listeners whose traffic is protected by other means
 */
public record ListenerSecurity(
        Optional<Protocol> first, Map<String, Protocol> named, boolean needsCertificate, List<String> trusted) {
    private static final String FIRST_NAME = "kafka-addr";

    static final ConfigKey<Optional<Protocol>> FIRST = new ConfigKey<>(
            "kafka-security",
            "",
            "PLAINTEXT, SSL, SASL_PLAINTEXT, SASL_SSL",
            "Security protocol for kafka-addr. Defaults to SASL_SSL with security=required, and to PLAINTEXT otherwise.",
            text -> text.isEmpty() ? Optional.empty() : Optional.of(Protocol.parse(text)));

    static final ConfigKey<Map<String, Protocol>> NAMED = new ConfigKey<>(
            "kafka-listener-security",
            "",
            "name:protocol, comma-separated",
            "Security protocol for each listener in kafka-listeners, such as outside:SASL_SSL. By default, a"
                    + " listener named after a protocol uses that protocol, and all others use the same one as kafka-addr.",
            ListenerSecurity::parse);

    static final ConfigKey<Boolean> NEEDS_CERTIFICATE = ConfigKey.flag(
            "kafka-ssl-needs-certificate",
            true,
            "Require a client certificate on SSL listeners. If false, clients without one connect as the user ANONYMOUS.");

    static final ConfigKey<List<String>> TRUSTED = ConfigKey.list(
            "kafka-allow-sasl-plaintext",
            "",
            "SASL_PLAINTEXT listeners whose traffic is protected by a service mesh, load balancer or private network: names from"
                    + " kafka-listeners, or kafka-addr. They can accept remote connections even with security=required, and also offer"
                    + " PLAIN and OAUTHBEARER.");

    static ListenerSecurity of(Settings settings) {
        Map<String, Protocol> named = settings.get(NAMED);
        List<String> trusted = settings.get(TRUSTED).stream()
                .map(name -> name.toLowerCase(Locale.ROOT))
                .toList();
        named.keySet().forEach(name -> requireListener(settings, NAMED, name));
        trusted.stream()
                .filter(name -> !name.equals(FIRST_NAME))
                .forEach(name -> requireListener(settings, TRUSTED, name));
        return new ListenerSecurity(settings.get(FIRST), named, settings.get(NEEDS_CERTIFICATE), trusted);
    }

    private static void requireListener(Settings settings, ConfigKey<?> key, String name) {
        if (!settings.get(NamedListeners.ADDRESSES).containsKey(name)) {
            throw new ConfigException("setting '" + key.name() + "' refers to '" + name
                    + "', but 'kafka-listeners' has no such listener: add it there or correct the name");
        }
    }

    /** A listener's security requirements. Throws {@link ConfigException} if the broker is missing something that its protocol needs. */
    Entrance of(Listener listener, Security security) {
        Protocol protocol = listener.name()
                .flatMap(name -> Optional.ofNullable(named.get(name)).or(() -> Protocol.named(name)))
                .or(() -> first)
                .orElse(security.isRequired() ? Protocol.SASL_SSL : Protocol.PLAINTEXT);
        if ((protocol.hasTls() && security.tls().isEmpty())
                || (protocol.hasSasl() && security.logins().isEmpty())) {
            throw new ConfigException(listener.setting() + " " + listener.written() + " uses " + protocol + ", but "
                    + (security.logins().isEmpty() ? "security is off" : "tls-certificate-file is not set")
                    + "; run 'gokafka secure init' to set up security");
        }
        return new Entrance(
                new Endpoint(listener.endpoint()),
                protocol,
                needsCertificate,
                trustsNetwork(listener, protocol, security),
                security);
    }

    private boolean trustsNetwork(Listener listener, Protocol protocol, Security security) {
        String name = listener.name().orElse(FIRST_NAME);
        boolean isTrusted = trusted.contains(name);
        if (isTrusted && protocol != Protocol.SASL_PLAINTEXT) {
            throw new ConfigException("setting '" + TRUSTED.name() + "' refers to '" + name + "', which uses "
                    + protocol + ": switch that listener to SASL_PLAINTEXT or remove it from the setting");
        }
        if (!isTrusted
                && protocol == Protocol.SASL_PLAINTEXT
                && security.isRequired()
                && !listener.address().isLoopback()) {
            throw new ConfigException("security=required, but other machines could reach " + listener.written()
                    + " without TLS: switch that listener to SASL_SSL."
                    + " If a service mesh, load balancer or private network protects the traffic, set "
                    + TRUSTED.name() + "="
                    + Stream.concat(trusted.stream(), Stream.of(name)).collect(Collectors.joining(",")));
        }
        return isTrusted;
    }

    private static Map<String, Protocol> parse(String text) {
        Map<String, Protocol> protocols = new HashMap<>();
        for (String entry : text.isEmpty() ? new String[0] : text.split(",")) {
            String[] parts = entry.split(":", 2);
            if (parts.length < 2
                    || protocols.put(parts[0].strip().toLowerCase(Locale.ROOT), Protocol.parse(parts[1].strip()))
                            != null) {
                throw new IllegalArgumentException("'" + entry + "' is missing a protocol or repeats a listener name");
            }
        }
        return protocols;
    }
}
