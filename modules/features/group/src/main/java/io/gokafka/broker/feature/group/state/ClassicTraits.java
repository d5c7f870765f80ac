package io.gokafka.broker.feature.group.state;

import io.gokafka.api.request.JoinGroup;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;

/**
 * The additional state of a classic-protocol member in a consumer-protocol group (KIP-848 migration).
 *
 * @param sessionTimeout its own session timeout
 * @param protocols the protocols that it supports, in order of preference; at least one
 */
public record ClassicTraits(Duration sessionTimeout, List<JoinGroup.Protocol> protocols) {
    public ClassicTraits {
        protocols = List.copyOf(protocols);
    }

    /** The member's preferred protocol, which it is told is in use. */
    public JoinGroup.Protocol protocol() {
        return protocols.getFirst();
    }

    public boolean supports(String protocol) {
        return protocols.stream().anyMatch(p -> p.name().equals(protocol));
    }

    // Records compare arrays by identity, but a member that rejoins with the same bytes has not changed.
    @Override
    public boolean equals(Object other) {
        return other instanceof ClassicTraits that
                && sessionTimeout.equals(that.sessionTimeout)
                && sameProtocols(protocols, that.protocols);
    }

    @Override
    public int hashCode() {
        return 31 * sessionTimeout.hashCode() + protocols.size();
    }

    private static boolean sameProtocols(List<JoinGroup.Protocol> a, List<JoinGroup.Protocol> b) {
        if (a.size() != b.size()) {
            return false;
        }
        for (int i = 0; i < a.size(); i++) {
            JoinGroup.Protocol left = a.get(i);
            JoinGroup.Protocol right = b.get(i);
            if (!left.name().equals(right.name()) || !Arrays.equals(left.metadata(), right.metadata())) {
                return false;
            }
        }
        return true;
    }
}
