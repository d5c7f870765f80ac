package io.gokafka.cli.command.links;

import io.gokafka.api.request.SourceContact;
import io.gokafka.cli.command.shared.ConnectionOptions;
import io.gokafka.client.GokafkaClient;
import java.util.Map;
import java.util.stream.Stream;

/** Checks each hop of a source's credentials: from this command to the brokers, and from them to the source and its registry. */
final class SourceSecrets {
    private static final String KEY = "ssl.keystore.key";

    private SourceSecrets() {}

    static void check(SourceContact source, ConnectionOptions connection, GokafkaClient client) {
        Map<String, String> settings = source.settings();
        boolean hasRegistryLogin = Stream.of("basic.auth.user.info", "bearer.auth.token")
                .anyMatch(name -> settings.containsKey(SourceContact.REGISTRY_PREFIX + name));
        if (hasRegistryLogin
                || Stream.of("sasl.password", KEY, SourceContact.REGISTRY_PREFIX + KEY)
                        .anyMatch(settings::containsKey)) {
            connection.checkMaySend(client, "the source's credentials");
        }
        // SCRAM proves the password without sending it.
        if ("SASL_PLAINTEXT".equalsIgnoreCase(settings.get("security.protocol"))
                && "PLAIN".equals(settings.get("sasl.mechanism"))) {
            connection
                    .secrets()
                    .checkCleartext(
                            "the source's password", source.addresses(), "use SASL_SSL or SCRAM in --source-config");
        }
        if (hasRegistryLogin) {
            connection
                    .secrets()
                    .checkUrl("the registry's credentials", settings.getOrDefault(SourceContact.REGISTRY_URL, ""));
        }
    }
}
