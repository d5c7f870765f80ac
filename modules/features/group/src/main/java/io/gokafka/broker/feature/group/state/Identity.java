package io.gokafka.broker.feature.group.state;

import java.util.Optional;

/**
 * A member's identity.
 *
 * @param clientId its client ID, for display
 * @param remote its address, for display
 * @param instanceId the instance ID of a static member, under which another process may return (KIP-345)
 * @param rack its rack, for display
 */
public record Identity(String clientId, String remote, Optional<String> instanceId, Optional<String> rack) {}
