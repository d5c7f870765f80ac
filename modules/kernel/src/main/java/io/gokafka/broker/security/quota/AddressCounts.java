package io.gokafka.broker.security.quota;

import io.gokafka.api.access.AddressLimit;
import io.gokafka.broker.security.audit.Audit;
import io.gokafka.broker.security.audit.AuditEvent;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** The broker's {@link AddressLimit}. */
public final class AddressCounts implements AddressLimit {
    private final int most;
    private final Audit audit;
    private final Map<InetAddress, Integer> open = new HashMap<>();

    /** Allows up to {@code most} connections from each address. */
    public AddressCounts(int most, Audit audit) {
        this.most = most;
        this.audit = audit;
    }

    @Override
    public synchronized Optional<Runnable> admit(InetAddress address) {
        if (open.getOrDefault(address, 0) >= most) {
            audit.refused(new AuditEvent(
                    false,
                    "",
                    address.getHostAddress(),
                    "",
                    "Connection",
                    Optional.empty(),
                    "the address already has " + most + " connections; see max-connections-per-address"));
            return Optional.empty();
        }
        open.merge(address, 1, Integer::sum);
        return Optional.of(() -> leave(address));
    }

    private synchronized void leave(InetAddress address) {
        open.computeIfPresent(address, (_, count) -> count == 1 ? null : count - 1);
    }
}
