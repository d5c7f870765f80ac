package io.gokafka.api.transport;

import io.gokafka.api.access.Security;
import io.gokafka.api.config.Settings;
import io.gokafka.api.request.Requests;
import java.time.InstantSource;

/**
 * What the broker provides to a transport.
 *
 * @param requests the broker's core, which receives every request; thread-safe
 * @param settings the configuration, to be read through the plugin's own keys
 * @param maxRequestBytes the largest request that may be read into memory
 * @param topics the topics that the broker knows, regardless of who may see them
 * @param security TLS, authentication, permissions and quotas
 * @param clock the wall-clock time that the brokers agree on, for records that arrive without a timestamp; thread-safe
 */
public record TransportContext(
        Requests requests,
        Settings settings,
        int maxRequestBytes,
        TopicDirectory topics,
        Security security,
        InstantSource clock) {}
