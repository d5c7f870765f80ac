package io.gokafka.broker.security.quota;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.request.RequestContext;
import io.gokafka.api.security.AddressLimit;
import io.gokafka.api.security.QuotaEntity;
import io.gokafka.api.security.QuotaType;
import io.gokafka.api.security.Quotas;
import io.gokafka.broker.security.audit.Audit;
import java.net.InetAddress;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class QuotasTest {
    private final AtomicLong now = new AtomicLong();
    private final Map<QuotaEntity, Map<QuotaType, Double>> set = new HashMap<>();
    private final Quotas quotas = new ClientQuotas(() -> set, _ -> false, now::get);

    @Test
    void oneSecondsWorthIsFreeAndAllClientsOfAUserShareTheDebt() {
        limit(Optional.of("ann"), Optional.empty(), 1000);
        assertEquals(0, use("ann", "a", 1000));
        assertEquals(500, use("ann", "b", 500));
        assertEquals(0, use("bob", "a", 1_000_000));
        now.addAndGet(Duration.ofHours(1).toNanos());
        assertEquals(2000, use("ann", "a", 3000));
    }

    @Test
    void theMostSpecificQuotaCountsAndADefaultIsNotShared() {
        limit(Optional.empty(), Optional.of("a"), 1);
        limit(Optional.of(QuotaEntity.DEFAULT), Optional.empty(), 100);
        limit(Optional.of("ann"), Optional.of("a"), 500);
        assertEquals(
                List.of(1000, 9000, 9000),
                List.of(use("ann", "a", 1000), use("ann", "b", 1000), use("bob", "a", 1000)));
    }

    @Test
    void theRateIsThatOfTheClientsQuota() {
        limit(Optional.empty(), Optional.of("a"), 500);
        assertEquals(OptionalDouble.of(500), quotas.rate(new RequestContext("a", ""), QuotaType.PRODUCER_BYTE_RATE));
        assertEquals(OptionalDouble.empty(), quotas.rate(new RequestContext("b", ""), QuotaType.PRODUCER_BYTE_RATE));
    }

    @Test
    void eachAddressHasItsOwnConnections() {
        AddressLimit limit = new AddressCounts(1, new Audit(Optional.empty(), InstantSource.system()));
        InetAddress one = InetAddress.ofLiteral("10.0.0.1");
        Runnable end = limit.admit(one).orElseThrow();
        assertFalse(limit.admit(one).isPresent());
        assertTrue(limit.admit(InetAddress.ofLiteral("10.0.0.2")).isPresent());
        end.run();
        assertTrue(limit.admit(one).isPresent());
    }

    private void limit(Optional<String> user, Optional<String> clientId, double rate) {
        set.put(new QuotaEntity(user, clientId), Map.of(QuotaType.PRODUCER_BYTE_RATE, rate));
    }

    private int use(String user, String clientId, int bytes) {
        return quotas.use(new RequestContext(clientId, "").with(() -> user), QuotaType.PRODUCER_BYTE_RATE, bytes);
    }
}
