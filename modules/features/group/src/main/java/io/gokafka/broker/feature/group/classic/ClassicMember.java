package io.gokafka.broker.feature.group.classic;

import io.gokafka.api.request.JoinGroup;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * A member of a classic group.
 *
 * @param instanceId the instance ID of a static member (KIP-345)
 * @param clientId its client ID, for display
 * @param remote its address, for display
 * @param sessionTimeout how long it may be silent before it is removed
 * @param rebalanceTimeout how long a rebalance waits for it
 * @param protocols the protocols that it supports, in order of preference
 * @param assignment its assignment; empty if it has none
 */
public record ClassicMember(
        Optional<String> instanceId,
        String clientId,
        String remote,
        Duration sessionTimeout,
        Duration rebalanceTimeout,
        List<JoinGroup.Protocol> protocols,
        byte[] assignment) {
    private static final byte[] NOTHING = {};

    public ClassicMember {
        protocols = List.copyOf(protocols);
    }

    /** The member's metadata for a protocol; empty if it does not support it. The array is shared and must not be modified. */
    public byte[] metadata(String protocol) {
        return protocols.stream()
                .filter(p -> p.name().equals(protocol))
                .findFirst()
                .map(JoinGroup.Protocol::metadata)
                .orElse(NOTHING);
    }

    ClassicMember withAssignment(byte[] assigned) {
        return new ClassicMember(instanceId, clientId, remote, sessionTimeout, rebalanceTimeout, protocols, assigned);
    }

    /** Whether the member has the same protocols, in the same order and with the same metadata. */
    boolean hasSameProtocols(List<JoinGroup.Protocol> others) {
        if (protocols.size() != others.size()) {
            return false;
        }
        for (int i = 0; i < protocols.size(); i++) {
            JoinGroup.Protocol mine = protocols.get(i);
            JoinGroup.Protocol other = others.get(i);
            if (!mine.name().equals(other.name()) || !Arrays.equals(mine.metadata(), other.metadata())) {
                return false;
            }
        }
        return true;
    }
}
