package io.gokafka.api.source;

import io.gokafka.api.HostPort;
import io.gokafka.api.config.ConfigException;
import java.util.List;

/**
 * The entry point of a source plugin, found by {@link java.util.ServiceLoader} and chosen by {@link SourceSettings#plugin()}.
 *
 * <p><b>Lifecycle.</b> Has a public constructor without parameters that does nothing. <b>Threading.</b> Safe for use by several threads.
 */
public interface SourceProvider {
    /** The plugin's name: lower case, unique. */
    String name();

    /**
     * Checks the settings and makes a source. Nothing is connected yet.
     *
     * <p>The settings come from a user, not from the broker's operator. No setting may name a class or a file of the broker.
     *
     * @param addresses one or more brokers of the source
     * @throws ConfigException when a setting is not allowed or cannot be used; the message holds no secret
     */
    Source open(List<HostPort> addresses, SourceSettings settings);
}
