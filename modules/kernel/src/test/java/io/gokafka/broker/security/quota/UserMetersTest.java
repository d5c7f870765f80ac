package io.gokafka.broker.security.quota;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.api.access.AddressLimit;
import io.gokafka.api.access.Rights;
import io.gokafka.api.access.Security;
import io.gokafka.api.request.DescribeUserUsage;
import io.gokafka.api.request.DescribeUserUsage.User;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.security.QuotaEntity;
import io.gokafka.api.security.QuotaType;
import io.gokafka.api.security.SecurityMode;
import io.gokafka.common.port.ConnectionSlot;
import io.gokafka.common.port.PortGuard;
import io.gokafka.common.port.PortLimits;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class UserMetersTest {
    private final AtomicLong nanos = new AtomicLong(-5);
    private final UserMeters meters = new UserMeters(true, nanos::get);
    private final ClientQuotas quotas = new ClientQuotas(
            () -> Map.of(
                    new QuotaEntity(Optional.of("slow"), Optional.empty()),
                    Map.of(QuotaType.CONSUMER_BYTE_RATE, 1000.0)),
            client -> client.session().user().equals("broker"),
            nanos::get,
            meters);

    @Test
    void bytesCountWithoutAQuotaAndRatesFade() {
        quotas.use(client("shop"), QuotaType.PRODUCER_BYTE_RATE, 1000);
        quotas.use(client("shop"), QuotaType.PRODUCER_BYTE_RATE, -300);
        quotas.reserve(client("shop"), QuotaType.CONSUMER_BYTE_RATE, 500, 0);
        quotas.use(client("broker"), QuotaType.PRODUCER_BYTE_RATE, 1000);
        quotas.use(client("stranger"), QuotaType.CONNECTION_CREATION_RATE, 1);
        assertEquals(List.of(new User("shop", 0, 1000, 500, Duration.ZERO, 100, 50, 0)), meters.describe());

        pass(UserMeters.SAMPLE_INTERVAL);
        pass(UserMeters.SAMPLE_INTERVAL);
        assertEquals(List.of(new User("shop", 0, 1000, 500, Duration.ZERO, 0, 0, 0)), meters.describe());
    }

    @Test
    void throttledTimeCountsOnceAndAsItPasses() {
        assertEquals(4000, quotas.use(client("slow"), QuotaType.CONSUMER_BYTE_RATE, 5000));
        pass(Duration.ofSeconds(1));
        assertEquals(3000, quotas.reserve(client("slow"), QuotaType.CONSUMER_BYTE_RATE, 700, 0));
        assertEquals(Duration.ofSeconds(1), meters.describe().getFirst().throttled());

        pass(UserMeters.SAMPLE_INTERVAL);
        assertEquals(List.of(new User("slow", 0, 0, 5000, Duration.ofSeconds(4), 0, 0, 30)), meters.describe());
    }

    @Test
    void aRefundEndsTheThrottledTime() {
        quotas.use(client("slow"), QuotaType.CONSUMER_BYTE_RATE, 500_000);
        pass(Duration.ofSeconds(1));
        quotas.use(client("slow"), QuotaType.CONSUMER_BYTE_RATE, -500_000);
        pass(Duration.ofMinutes(1));
        assertEquals(Duration.ofSeconds(1), meters.describe().getFirst().throttled());
    }

    @Test
    void aConnectionCountsForItsLatestUserUntilItEnds() {
        Security security = new Security(
                SecurityMode.OFF, Optional.empty(), Optional.empty(), Rights.ALL, quotas, AddressLimit.NONE);
        ConnectionSlot connection = new PortGuard(
                        PortLimits.forClients("port", 4), security, AddressLimit.NONE, nanos::get)
                .admitUnauthenticated(new InetSocketAddress(InetAddress.getLoopbackAddress(), 1), () -> {})
                .orElseThrow();
        connection.loggedIn(() -> "ann");
        connection.loggedIn(() -> "bob");
        assertEquals(Map.of("ann", 0, "bob", 1), connections());

        pass(Duration.ofHours(1));
        assertEquals(Map.of("bob", 1), connections());

        connection.evict("a test");
        connection.closed();
        assertEquals(Map.of("bob", 0), connections());
    }

    @Test
    void usersBeyondTheBoundAreAddedUpUntilIdleUsersMakeRoom() {
        for (int i = 0; i < UserMeters.MAX_USERS + 50; i++) {
            quotas.use(client("user" + i), QuotaType.PRODUCER_BYTE_RATE, 1);
        }
        assertEquals(UserMeters.MAX_USERS + 1, meters.describe().size());
        assertEquals(DescribeUserUsage.OTHERS, meters.describe().getFirst().name());
        assertEquals(50, meters.describe().getFirst().bytesIn());

        pass(UserMeters.SAMPLE_INTERVAL);
        pass(Duration.ofMinutes(2));
        var _ = quotas.connected(() -> "late");
        assertEquals(Map.of("late", 1), connections());
    }

    private Map<String, Integer> connections() {
        return meters.describe().stream().collect(Collectors.toMap(User::name, User::connections));
    }

    private void pass(Duration time) {
        nanos.addAndGet(time.toNanos());
        meters.sample();
    }

    private static RequestContext client(String user) {
        return new RequestContext("app", "127.0.0.1:1").with(() -> user);
    }
}
