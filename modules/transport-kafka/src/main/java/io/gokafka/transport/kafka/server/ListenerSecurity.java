package io.gokafka.transport.kafka.server;

import io.gokafka.api.config.ConfigException;
import io.gokafka.api.config.ConfigKey;
import io.gokafka.api.config.Settings;
import io.gokafka.api.security.Security;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * The settings of the listeners' security.
 *
 * @param first that of {@code kafka-addr}, if it is set
 * @param named those of other listeners that are set, by name
 * @param needsCertificate whether an SSL listener refuses clients without a certificate
 */
public record ListenerSecurity(Optional<Protocol> first, Map<String, Protocol> named, boolean needsCertificate) {
    static final ConfigKey<Optional<Protocol>> FIRST = new ConfigKey<>(
            "kafka-security",
            "",
            "PLAINTEXT, SSL, SASL_PLAINTEXT, SASL_SSL",
            "The security.protocol of kafka-addr. Unset, it is SASL_SSL with security=required, else PLAINTEXT.",
            text -> text.isEmpty() ? Optional.empty() : Optional.of(Protocol.parse(text)));

    static final ConfigKey<Map<String, Protocol>> NAMED = new ConfigKey<>(
            "kafka-listener-security",
            "",
            "name:protocol, comma separated",
            "The security.protocol of each of kafka-listeners, such as outside:SASL_SSL. By default, a"
                    + " listener that is named after a protocol uses that protocol, and any other uses the protocol of"
                    + " kafka-addr.",
            ListenerSecurity::parse);

    static final ConfigKey<Boolean> NEEDS_CERTIFICATE = ConfigKey.flag(
            "kafka-ssl-needs-certificate",
            true,
            "Whether an SSL listener refuses clients without a certificate. With false, such clients are the"
                    + " user ANONYMOUS.");

    static ListenerSecurity of(Settings settings) {
        Map<String, Protocol> named = settings.get(NAMED);
        for (String name : named.keySet()) {
            if (!settings.get(NamedListeners.ADDRESSES).containsKey(name)) {
                throw new ConfigException("setting '" + NAMED.name() + "' names '" + name
                        + "', but 'kafka-listeners' has no such listener: add it there, or correct the name");
            }
        }
        return new ListenerSecurity(settings.get(FIRST), named, settings.get(NEEDS_CERTIFICATE));
    }

    /** The way into a listener; throws {@link ConfigException} when the broker lacks what its protocol needs. */
    Entrance of(Listener listener, Security security) {
        Protocol protocol = listener.name()
                .flatMap(name -> Optional.ofNullable(named.get(name)).or(() -> Protocol.named(name)))
                .or(() -> first)
                .orElse(security.isRequired() ? Protocol.SASL_SSL : Protocol.PLAINTEXT);
        if ((protocol.hasTls() && security.tls().isEmpty())
                || (protocol.hasSasl() && security.logins().isEmpty())) {
            throw new ConfigException(listener.setting() + " " + listener.written() + " is " + protocol + ", but "
                    + (security.logins().isEmpty() ? "security is off" : "tls-certificate-file is not set")
                    + "; 'gokafka secure init' sets security up");
        }
        return new Entrance(listener.endpoint(), protocol, needsCertificate, security);
    }

    private static Map<String, Protocol> parse(String text) {
        Map<String, Protocol> protocols = new HashMap<>();
        for (String entry : text.isEmpty() ? new String[0] : text.split(",")) {
            String[] parts = entry.split(":", 2);
            if (parts.length < 2
                    || protocols.put(parts[0].strip().toLowerCase(Locale.ROOT), Protocol.parse(parts[1].strip()))
                            != null) {
                throw new IllegalArgumentException("'" + entry + "' has no protocol, or its name is there twice");
            }
        }
        return protocols;
    }
}
