package io.gokafka.broker.feature.rest;

import static io.gokafka.broker.feature.rest.ScriptedPort.job;
import static io.gokafka.broker.feature.rest.ScriptedPort.status;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Failure;
import io.gokafka.api.request.ReceiptFailure;
import io.gokafka.api.request.ReceiveJobs;
import io.gokafka.api.request.Response;
import io.gokafka.api.request.SettleJobs;
import io.gokafka.tck.consensus.Await;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** What happens to jobs when connections end, stall or run out. */
class DeliveryTest {
    private static final int CONNECTIONS = 200;

    /** More than the kernel's socket buffers hold. */
    private static final byte[] LARGE = new byte[12 << 20];

    @AutoClose
    private final ScriptedPort port = new ScriptedPort(CONNECTIONS);

    @Test
    void closingTheConnectionCancelsAWaitingReceive() throws Exception {
        for (boolean resets : List.of(false, true)) {
            Socket worker = port.receive("{}");
            ScriptedPort.Pending waiting = port.next();

            worker.setSoLinger(resets, 0);
            worker.close();

            Await.until("the receive is canceled", waiting.response()::isCancelled);
        }
    }

    @Test
    void jobsThatArriveAsTheCallerLeavesAreReturned() throws Exception {
        port.respondWith(() -> new CompletableFuture<>() {
            @Override
            public boolean cancel(boolean interrupts) {
                complete(new ReceiveJobs.Result(List.of(job("late", new byte[1])), List.of()));
                return false;
            }
        });
        Socket worker = port.receive("{}");
        port.next();

        worker.close();

        assertEquals(List.of("late"), port.nextReturns());
    }

    @Test
    void aCallerThatPipelinesIsToldWhyItGetsNoJob() throws Exception {
        Socket worker = port.receive("{}");
        ScriptedPort.Pending waiting = port.next();

        worker.getOutputStream().write('P');

        String response = new String(worker.getInputStream().readAllBytes(), UTF_8);
        assertTrue(response.startsWith("HTTP/1.1 400") && response.contains("no job was received"), response);
        assertTrue(waiting.response().isCancelled());
    }

    @Test
    void jobsOfAResponseThatIsCutShortAreReturned() throws Exception {
        Socket worker = port.receive("{'raw': true}");
        port.next().deliver(job("unread", LARGE));
        assertEquals(200, status(worker));

        worker.close();

        assertEquals(List.of("unread"), port.nextReturns());
    }

    @Test
    void slowReadersHoldBoundedMemoryAndLaterJobsGoBackToTheQueue() throws Exception {
        int stalled = 0;
        for (; ; stalled++) {
            assertTrue(stalled <= (64 << 20) / LARGE.length, "the responses exceed the port's memory");
            port.respondWith(CompletableFuture::new);
            Socket worker = port.receive("{'raw': true}");
            ScriptedPort.Pending waiting = port.next();
            port.respondWith(() -> CompletableFuture.completedFuture(new SettleJobs.Result(List.of())));
            waiting.deliver(job("job" + stalled, LARGE));
            if (status(worker) == 429) {
                break;
            }
        }

        assertEquals(List.of("job" + stalled), port.nextReturns());
        Socket small = port.receive("{'maxJobs': 0}");
        assertEquals(400, status(small), "small responses need no room");
    }

    @Test
    void jobsThatDoNotFitInOneResponseAreReturned() throws Exception {
        byte[] escaped = new byte[1 << 20]; // each NUL takes six characters
        Socket worker = port.receive("{'maxJobs': 3}");

        port.next().deliver(job("first", escaped), job("second", new byte[1]), job("third", new byte[1]));

        assertEquals(List.of("second", "third"), port.nextReturns());
        assertEquals(200, status(worker));
    }

    @Test
    void oneConnectionServesManyReceivesAndReturnsNoJob() throws Exception {
        Response one = new ReceiveJobs.Result(List.of(job("r", new byte[1])), List.of());
        port.respondWith(() -> new CompletableFuture<Response>().completeAsync(() -> one));
        try (DescribedClient client = new DescribedClient(port.server.boundAddress())) {
            for (int i = 0; i < 300; i++) {
                DescribedClient.Reply reply = client.queue("mails", "receive", "{'raw': true}");
                assertEquals(List.of(200, ""), List.of(reply.status(), reply.header("Connection")), reply::text);
                assertTrue(port.next().request() instanceof ReceiveJobs);
            }
        }
        assertTrue(port.isIdle());
    }

    @Test
    void workersBeyondTheLimitAreRejectedUntilOneLeaves() throws Exception {
        List<Socket> workers = new ArrayList<>();
        for (int i = 0; i < CONNECTIONS; i++) {
            workers.add(port.receive("{}"));
            port.next();
        }
        assertEquals(429, status(port.receive("{}")));

        workers.getFirst().close();

        Await.until("its slot is free", Duration.ofSeconds(30), () -> status(port.receive("{'x': 1}")) == 400);
    }

    @Test
    void aShutdownWaitsForResponsesInProgress() throws Exception {
        Socket worker = port.receive("{'raw': true}");
        ScriptedPort.Pending waiting = port.next();
        Thread closing = Thread.ofPlatform().start(port.server::close);
        Await.until("the server waits", () -> closing.getState() == Thread.State.TIMED_WAITING);

        waiting.deliver(job("last", LARGE));

        assertEquals(200, status(worker));
        assertTrue(readAll(worker) > LARGE.length);
        closing.join();
        assertTrue(port.isIdle(), "the job is not returned");
    }

    @Test
    void anUnknownOutcomeOutweighsAStaleReceipt() throws Exception {
        List<ReceiptFailure> failures = List.of(
                new ReceiptFailure("a", Failure.of(ErrorCode.INVALID_RECORD_STATE, "the lock expired")),
                new ReceiptFailure("b", Failure.of(ErrorCode.NO_LEADER, "no leader")));
        port.respondWith(() -> CompletableFuture.completedFuture(new SettleJobs.Result(failures)));
        try (DescribedClient client = new DescribedClient(port.server.boundAddress())) {
            String three = String.join(
                    ",",
                    "{'receipt': 'a', 'outcome': 'accept'}",
                    "{'receipt': 'b', 'outcome': 'accept'}",
                    "{'receipt': 'c', 'outcome': 'accept'}");
            DescribedClient.Reply reply = client.queue("mails", "settle", "{'settlements': [" + three + "]}");

            reply.assertError(503, "NO_LEADER", "2 of 3 receipts failed");
            assertTrue(reply.text().contains("{\"receipt\":\"a\",\"code\":\"STALE_RECEIPT\""), reply::text);
            assertFalse(reply.header("Retry-After").isEmpty());
        }
    }

    private static int readAll(Socket socket) throws IOException {
        return socket.getInputStream().readAllBytes().length;
    }
}
