package io.gokafka.consensus.stack;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.BrokerId;
import io.gokafka.api.HostPort;
import io.gokafka.api.access.Security;
import io.gokafka.api.config.Settings;
import io.gokafka.api.consensus.ConsensusContext;
import io.gokafka.api.consensus.Durability;
import io.gokafka.tck.consensus.Await;
import io.gokafka.tck.consensus.FreePorts;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.jgroups.Address;
import org.jgroups.Event;
import org.jgroups.stack.Protocol;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** What keeps a broker with a lost disk, or with a replaced one, from doing harm. */
class FencingTest {
    private static final BrokerId A = new BrokerId("a");
    private static final BrokerId B = new BrokerId("b");

    private final HostPort ofA = new HostPort("127.0.0.1", FreePorts.next());
    private final HostPort ofB = new HostPort("127.0.0.1", FreePorts.next());

    @Test
    void brokerOnAFencedDirectoryLeavesTheViewOfEachGroup() throws Exception {
        UUID old = UUID.randomUUID();
        try (MainChannel a = open(A, ofA, UUID.randomUUID())) {
            a.joined().join();
            SubView group = new SubView(A, List.of(A, B));
            a.fork("group", group, new Protocol() {
                @Override
                public @Nullable Object up(Event event) {
                    return null;
                }
            });
            try (MainChannel _ = open(B, ofB, old)) {
                Await.until("b is there", () -> a.reachable().contains(B));
                a.fence(Set.of(UUID.randomUUID()));
                assertEquals(Set.of(A, B), group.reachable());

                a.fence(Set.of(old));
                assertEquals(Set.of(A), a.reachable());
                assertEquals(Set.of(A), group.reachable());
            }
            try (MainChannel _ = open(B, ofB, UUID.randomUUID())) {
                Await.until("the replacement is there", () -> group.reachable().contains(B));
            }
        }
    }

    @Test
    void secondProcessCountsOnlyOnceTheFirstIsGone() throws Exception {
        UUID directory = UUID.randomUUID();
        try (MainChannel a = open(A, ofA, UUID.randomUUID())) {
            a.joined().join();
            SubView group = new SubView(A, List.of(A, B));
            a.fork("group", group, new Protocol() {
                @Override
                public @Nullable Object up(Event event) {
                    return null;
                }
            });
            try (MainChannel original = open(B, ofB, directory)) {
                Await.until("b is there", () -> group.reachable().contains(B));
                Address first = group.addressOf(B).orElseThrow();
                HostPort elsewhere = new HostPort("127.0.0.1", FreePorts.next());
                try (MainChannel copy = open(B, elsewhere, directory)) {
                    Await.until("the copy is connected", () -> copy.reachable().contains(A));
                    assertEquals(Optional.of(first), group.addressOf(B));
                    original.isolate(true);
                    Await.until(
                            "the copy counts",
                            () -> group.addressOf(B)
                                    .filter(now -> !now.equals(first))
                                    .isPresent());
                }
            }
        }
    }

    @Test
    void brokerWithoutAClusterHearsAMemberThatMissesIt() throws Exception {
        try (MainChannel _ = open(A, ofA, UUID.randomUUID())) {
            assertTrue(PeerCalls.await(ofB, Security.OFF, Duration.ofSeconds(30)));
            open(B, ofB, UUID.randomUUID()).close(); // the address is free again
        }
    }

    @Test
    void probeIsNoCallOfAMember() throws Exception {
        CompletableFuture<Boolean> called = new CompletableFuture<>();
        Thread listener = Thread.ofVirtual()
                .start(() -> called.complete(PeerCalls.await(ofB, Security.OFF, Duration.ofMinutes(1))));
        Await.until("the listener has sent a probe away", this::probe);
        listener.interrupt();

        assertFalse(Await.result(called));
    }

    private boolean probe() {
        try (Socket socket = new Socket(ofB.host(), ofB.port())) {
            socket.getOutputStream().write("GET ".getBytes(StandardCharsets.US_ASCII));
            return socket.getInputStream().read() < 0;
        } catch (IOException e) {
            return false;
        }
    }

    private MainChannel open(BrokerId broker, HostPort bind, UUID directory) throws Exception {
        Settings settings = Settings.defaults();
        return MainChannel.open(
                new ConsensusContext(
                        "test",
                        broker,
                        bind,
                        Map.of(A, ofA, B, broker.equals(B) ? bind : ofB),
                        Durability.SYNC,
                        settings,
                        Security.OFF,
                        Optional.of(directory)),
                JGroupsSettings.of(settings));
    }
}
