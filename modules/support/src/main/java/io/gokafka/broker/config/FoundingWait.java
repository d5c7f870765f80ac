package io.gokafka.broker.config;

import io.gokafka.api.config.Settings;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** Lets a new broker skip its {@code founding-wait} if no former peer could possibly contact it. */
public final class FoundingWait {

    private FoundingWait() {}

    /**
     * Whether the wait has its default, the broker replicates on loopback, and no other broker can be running or starting on this machine. The
     * result goes stale, so call this right before bootstrapping a cluster.
     */
    public static boolean canBeSkipped(Settings settings) {
        return canBeSkipped(settings, LocalServers::mayIncludeAnotherBroker);
    }

    static boolean canBeSkipped(Settings settings, BooleanSupplier mayHaveNeighbor) {
        // An advertised address may lead here from other machines, through a proxy or a tunnel.
        return Stream.of(IdentityKeys.FOUNDING_WAIT, IdentityKeys.JOIN_ADDR, IdentityKeys.RAFT_ADVERTISED_ADDR)
                        .noneMatch(settings::isSet)
                && settings.get(IdentityKeys.RAFT_ADDR).isLoopback()
                && !mayHaveNeighbor.getAsBoolean();
    }
}
