package io.gokafka.common.port;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.access.AddressLimit;
import io.gokafka.api.access.Quotas;
import io.gokafka.api.access.Rights;
import io.gokafka.api.access.Security;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Failure;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.security.Right;
import io.gokafka.api.security.SecurityMode;
import io.gokafka.api.security.Session;
import io.gokafka.common.thread.CryptoThreads;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PortGuardTest {
    private static final Session BROKER = new Session() {
        @Override
        public String user() {
            return "broker";
        }

        @Override
        public boolean isBroker() {
            return true;
        }
    };

    private final List<String> closed = new ArrayList<>();
    private final Set<String> usersWithoutRights = new HashSet<>(Set.of("nobody"));
    private long nanos;
    private int counted;
    private PortGuard guard = guard(8);

    private PortGuard guard(int strangers) {
        return new PortGuard(
                new PortLimits("test-addr", 3, strangers, Duration.ofSeconds(20), CryptoThreads.CLIENT_HANDSHAKES),
                new Security(
                        SecurityMode.REQUIRED,
                        Optional.empty(),
                        Optional.empty(),
                        new AllButNobody(),
                        Quotas.NONE,
                        AddressLimit.NONE),
                _ -> {
                    counted++;
                    return Optional.of(() -> counted--);
                },
                () -> nanos);
    }

    private final class AllButNobody implements Rights {
        @Override
        public boolean hasAny(Session session) {
            return !usersWithoutRights.contains(session.user());
        }

        @Override
        public boolean has(RequestContext client, Right right) {
            return hasAny(client.session());
        }

        @Override
        public Optional<Failure> check(RequestContext client, Right right, String request) {
            throw new AssertionError("the guard logs no use of a right");
        }
    }

    private ConnectionSlot withoutRights(String name) {
        ConnectionSlot connection = stranger(name);
        connection.loggedIn(() -> "nobody");
        return connection;
    }

    @Test
    void usersWithoutRightsLoseTheConnectionThatHasSentMost() {
        assertTrue(withoutRights("most").received(UnprivilegedAllowance.MAX_BYTES - 10));
        assertTrue(withoutRights("little").received(11));
        assertEquals(List.of("most"), closed);
    }

    @Test
    void userWhoseRightsCameLaterKeepsItsConnection() {
        usersWithoutRights.add("late");
        ConnectionSlot late = stranger("late");
        late.loggedIn(() -> "late");
        assertTrue(late.received(UnprivilegedAllowance.MAX_BYTES - 10));
        usersWithoutRights.remove("late");
        ConnectionSlot other = withoutRights("other");
        assertTrue(other.received(11));
        assertEquals(List.of(), closed);
        assertFalse(other.received(UnprivilegedAllowance.MAX_BYTES), "the limit still holds for the others");
        assertEquals(List.of("other"), closed);
    }

    @Test
    void userWithoutRightsWaitsAfterABurstAndIsClosedAfterAFlood() {
        ConnectionSlot flood = withoutRights("flood");
        assertEquals(Duration.ZERO, flood.reserve(10_000_000));
        assertEquals(Duration.ofMillis(2010), flood.reserve(20_000_000));
        assertEquals(Duration.ZERO, flood.reserve(100), "a small request does not wait for large ones");
        assertThrows(RequestException.class, () -> flood.reserve(1_000_000));
        assertEquals(List.of("flood"), closed);
        nanos += Duration.ofSeconds(25).toNanos();
        assertEquals(Duration.ZERO, withoutRights("later").reserve(1_000_000));
    }

    @Test
    void userWithoutRightsPaysForTheWorkOfASmallRequest() {
        ConnectionSlot connection = withoutRights("costly");
        List<Runnable> answered =
                Stream.generate(() -> connection.beginWork(100)).limit(9).toList();
        nanos += Duration.ofMillis(20).toNanos();
        answered.forEach(Runnable::run);
        assertEquals(Duration.ofSeconds(1), connection.reserve(100));
    }

    @Test
    void slowAnswersDelayLargeRequestsMoreThanSmallOnes() {
        ConnectionSlot connection = withoutRights("slow");
        List<Runnable> answered =
                Stream.of(100, 100, 5000, 5000).map(connection::beginWork).toList();
        nanos += Duration.ofSeconds(1).toNanos();
        answered.forEach(Runnable::run);
        assertEquals(Duration.ZERO, connection.reserve(100));
        assertEquals(Duration.ofSeconds(8), connection.reserve(5000));
    }

    private static InetSocketAddress at(String address) {
        return new InetSocketAddress(InetAddress.ofLiteral(address), 1);
    }

    private ConnectionSlot stranger(String name, String address) {
        return guard.admitUnauthenticated(at(address), () -> closed.add(name)).orElseThrow();
    }

    private ConnectionSlot stranger(String name) {
        return stranger(name, "127.0.0.1");
    }

    @Test
    void strangerIsClosedAtItsDeadlineAndAUserIsNot() {
        stranger("silent");
        stranger("user").loggedIn(() -> "alice");
        assertTrue(guard.admitAnonymous(at("127.0.0.1"), () -> closed.add("anonymous"))
                .isPresent());
        nanos += Duration.ofSeconds(19).toNanos();
        stranger("young");
        guard.closeOverdue();
        assertEquals(List.of(), closed);
        nanos += Duration.ofSeconds(1).toNanos();
        guard.closeOverdue();
        guard.closeOverdue();
        assertEquals(List.of("silent"), closed);
    }

    @Test
    void floodFromOneNetworkEvictsItsOwnOldestConnections() {
        stranger("honest", "127.0.0.2");
        for (int i = 0; i < 10; i++) {
            stranger("flood " + i, "2001:db8::" + i);
        }
        assertEquals(List.of("flood 0", "flood 1", "flood 2"), closed);
    }

    @Test
    void loginInProgressSurvivesAFloodFromItsOwnAddress() {
        ConnectionSlot honest = stranger("honest");
        honest.received(300);
        for (int i = 0; i < 100; i++) {
            stranger("silent");
        }
        honest.handshakeDone();
        for (int i = 0; i < 100; i++) {
            stranger("slow").received(1);
        }
        assertTrue(honest.isUnauthenticated());
        assertEquals(8, guard.unauthenticatedCount());
    }

    @Test
    void bytesAreBoundedBeforeTheLoginOnly() {
        ConnectionSlot talker = stranger("talker");
        assertTrue(talker.received(PortLimits.BYTES_BEFORE_LOGIN));
        assertFalse(talker.received(1));
        ConnectionSlot user = stranger("user");
        user.loggedIn(() -> "alice");
        assertTrue(user.received(1 << 30));
        assertEquals(List.of("talker"), closed);
    }

    @Test
    void waveOfClientsWithTheLargestTokensLogsIn() {
        guard = guard(1024);
        for (int wave = 0; wave < 10; wave++) {
            List<ConnectionSlot> clients = new ArrayList<>();
            for (int i = 0; i < 512; i++) {
                clients.add(stranger("client"));
                clients.getLast().received(8 << 10);
                clients.getLast().received(PortLimits.TOKEN_BYTES);
            }
            clients.forEach(client -> client.loggedIn(BROKER));
        }
        assertEquals(List.of(), closed);
    }

    @Test
    void largeLoginsShareBoundedMemory() {
        guard = guard(1000);
        stranger("small").received(ConnectionSlot.USUAL_BYTES);
        int beyondUsual = 128 << 10;
        for (int i = 0; i <= PortGuard.LARGE_LOGINS_BYTES / beyondUsual; i++) {
            ConnectionSlot large = stranger("large " + i);
            large.received(ConnectionSlot.USUAL_BYTES + beyondUsual / 2);
            large.received(beyondUsual / 2);
        }
        assertEquals(List.of("large 0"), closed);
    }

    @Test
    void endlessHandshakeIsClosed() {
        ConnectionSlot endless = stranger("endless");
        for (int i = 0; i <= ConnectionSlot.MAX_HANDSHAKE_TASKS; i++) {
            assertEquals(List.of(), closed);
            endless.computeHandshake(() -> true);
        }
        assertEquals(List.of("endless"), closed);
    }

    @Test
    void userWithAllPlacesKeepsOutNoBrokerProbeOrAdministrator() {
        for (int i = 0; i < 3; i++) {
            stranger("greedy " + i).loggedIn(() -> "greedy");
        }
        ConnectionSlot more = stranger("more");
        assertEquals(
                ErrorCode.OVERLOADED,
                assertThrows(RequestException.class, () -> more.loggedIn(() -> "greedy"))
                        .code());
        stranger("broker").loggedIn(BROKER);
        assertTrue(stranger("probe").received(100));
        assertEquals(List.of(), closed);
        stranger("admin").loggedIn(() -> "admin");
        assertEquals(List.of("greedy 2"), closed);
        assertThrows(RequestException.class, () -> more.loggedIn(() -> "greedy"));
    }

    @Test
    void fullPortWithoutLoginsRefusesTheNewcomerUntilAPlaceIsFree() {
        List<ConnectionSlot> open = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            guard.admitAnonymous(at("127.0.0.1"), () -> closed.add("anonymous")).ifPresent(open::add);
        }
        assertEquals(3, open.size());
        open.getFirst().closed();
        open.getFirst().closed();
        assertEquals(2, counted);
        assertTrue(guard.admitAnonymous(at("127.0.0.1"), () -> {}).isPresent());
        assertEquals(List.of(), closed);
    }
}
