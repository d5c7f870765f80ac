package io.gokafka.broker.request;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.BrokerId;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.tck.consensus.Await;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class PeerWaitsTest {
    private static final BrokerId PEER = new BrokerId("peer");

    private final AtomicLong nanos = new AtomicLong();
    private final AtomicBoolean isAlive = new AtomicBoolean(true);
    private final AtomicBoolean isSuspect = new AtomicBoolean();
    private final AtomicInteger asked = new AtomicInteger();
    private final AtomicInteger probed = new AtomicInteger();
    private final PeerWaits waits = new PeerWaits(_ -> isAlive.get(), _ -> isSuspect.get(), nanos::get);
    private volatile Duration responseTime = Duration.ZERO;

    @AfterEach
    void endProbes() {
        isAlive.set(false);
    }

    @Test
    void slowBrokerDelaysOneChangeAndIsAwaitedAgainOnceItIsQuick() {
        responseTime = PeerWaits.SLOW;
        assertTrue(waitsForPeer());
        Await.until("the broker is probed repeatedly", () -> probed.get() > 1);
        assertFalse(waitsForPeer());

        responseTime = Duration.ZERO;

        Await.until("the broker is awaited again", this::waitsForPeer);
    }

    @Test
    void brokerThatHasLaggedIsLeftOutWhileItIsSuspect() {
        isSuspect.set(true);
        responseTime = PeerWaits.SLOW;
        assertTrue(waitsForPeer());
        responseTime = Duration.ZERO;
        assertFalse(waitsForPeer());

        isSuspect.set(false);

        Await.until("the broker is awaited again", this::waitsForPeer);
    }

    @Test
    void deadBrokerIsNeverAsked() {
        isAlive.set(false);

        assertFalse(waitsForPeer());
    }

    @Test
    void onlyABrokerThatServesNoClientsNeedNotConfirm() throws InterruptedException {
        assertEquals(Set.of(), unconfirmedAfter(ErrorCode.UNAVAILABLE));
        assertEquals(Set.of(PEER), unconfirmedAfter(ErrorCode.TIMEOUT));
        assertEquals(Set.of(PEER), waits.awaitAll(List.of(PEER), (_, _) -> false, PeerWaits.TIMEOUT));
    }

    private Set<BrokerId> unconfirmedAfter(ErrorCode error) throws InterruptedException {
        return waits.awaitAll(
                List.of(PEER),
                (_, _) -> {
                    throw new RequestException(error, "no response");
                },
                PeerWaits.TIMEOUT);
    }

    private boolean waitsForPeer() {
        int before = asked.get();
        assertDoesNotThrow(
                () -> waits.awaitHealthy(List.of(PEER), (_, _) -> respond(asked), (_, _) -> respond(probed)));
        return asked.get() > before;
    }

    private boolean respond(AtomicInteger count) {
        nanos.addAndGet(responseTime.toNanos());
        count.incrementAndGet();
        return true;
    }
}
