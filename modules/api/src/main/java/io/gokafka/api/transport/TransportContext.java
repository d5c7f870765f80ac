package io.gokafka.api.transport;

import io.gokafka.api.config.Settings;
import io.gokafka.api.request.Requests;
import io.gokafka.api.security.Security;
import java.time.InstantSource;

/**
 * What a transport is given.
 *
 * @param requests the broker's core: every request goes there; safe for use by several threads
 * @param settings the configuration, to be read through the plugin's own keys
 * @param maxRequestBytes the largest request that may be read into memory
 * @param topics the topics that the broker knows, whoever may see them
 * @param security TLS, logins, rights and quotas
 * @param clock the time of day that the brokers agree on, for records that come without a timestamp; safe for use by several threads
 */
public record TransportContext(
        Requests requests,
        Settings settings,
        int maxRequestBytes,
        TopicDirectory topics,
        Security security,
        InstantSource clock) {
    /** With the machine's clock. */
    public TransportContext(
            Requests requests, Settings settings, int maxRequestBytes, TopicDirectory topics, Security security) {
        this(requests, settings, maxRequestBytes, topics, security, InstantSource.system());
    }

    /** Without security. */
    public TransportContext(Requests requests, Settings settings, int maxRequestBytes, TopicDirectory topics) {
        this(requests, settings, maxRequestBytes, topics, Security.OFF);
    }

    /** For a transport that does not look up topics. */
    public TransportContext(Requests requests, Settings settings, int maxRequestBytes) {
        this(requests, settings, maxRequestBytes, TopicDirectory.EMPTY);
    }
}
