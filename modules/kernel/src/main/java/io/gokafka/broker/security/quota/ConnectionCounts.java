package io.gokafka.broker.security.quota;

import io.gokafka.api.access.AddressLimit;
import io.gokafka.broker.dynamic.BrokerLimits;
import io.gokafka.broker.security.audit.Audit;
import io.gokafka.broker.security.audit.AuditEvent;
import java.net.InetAddress;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Supplier;

/**
 * Applies the dynamic connection limits on top of the configured one. Only Kafka clients are counted, so that no value can lock out other
 * brokers or the command that reverts it.
 */
public final class ConnectionCounts implements AddressLimit {
    private final AddressLimit configured;
    private final Supplier<BrokerLimits> limits;
    private final Audit audit;
    private final InstantSource clock;
    private final Map<InetAddress, Integer> open = new HashMap<>();
    private long second;
    private int newInSecond;

    public ConnectionCounts(AddressLimit configured, Supplier<BrokerLimits> limits, Audit audit, InstantSource clock) {
        this.configured = configured;
        this.limits = limits;
        this.audit = audit;
        this.clock = clock;
    }

    @Override
    public Optional<Runnable> admit(InetAddress address) {
        return configured.admit(address);
    }

    @Override
    public OptionalInt maxKafkaConnections() {
        return limits.get().connections();
    }

    @Override
    public synchronized Optional<Runnable> admitKafkaClient(InetAddress address) {
        BrokerLimits now = limits.get();
        OptionalInt max = now.connectionsFrom(address);
        if (max.isPresent() && open.getOrDefault(address, 0) >= max.getAsInt()) {
            return refuse(
                    address,
                    "the address is limited to " + max.getAsInt()
                            + (max.getAsInt() == 1 ? " connection" : " connections")
                            + "; see max.connections.per.ip and its overrides");
        }
        if (countNew() > now.creationRate().orElse(Integer.MAX_VALUE)) {
            return refuse(address, "too many new connections per second; see max.connection.creation.rate");
        }
        return (max.isPresent() ? AddressLimit.NONE : configured).admit(address).map(end -> {
            open.merge(address, 1, Integer::sum);
            return () -> {
                leave(address);
                end.run();
            };
        });
    }

    private int countNew() {
        long now = clock.instant().getEpochSecond();
        newInSecond = now == second ? newInSecond + 1 : 1;
        second = now;
        return newInSecond;
    }

    private Optional<Runnable> refuse(InetAddress address, String why) {
        audit.refused(new AuditEvent(false, "", address.getHostAddress(), "", "Connection", Optional.empty(), why));
        return Optional.empty();
    }

    private synchronized void leave(InetAddress address) {
        open.computeIfPresent(address, (_, count) -> count == 1 ? null : count - 1);
    }
}
