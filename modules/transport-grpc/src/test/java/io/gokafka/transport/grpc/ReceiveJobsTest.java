package io.gokafka.transport.grpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.record.Record;
import io.gokafka.api.request.Job;
import io.gokafka.api.request.ReceiveJobs;
import io.gokafka.api.request.SettleJobs;
import io.gokafka.api.request.Settlement;
import io.gokafka.tck.consensus.Await;
import io.gokafka.transport.grpc.proto.QueuesGrpc;
import io.gokafka.transport.grpc.proto.ReceiveJobsRequest;
import io.gokafka.transport.grpc.proto.ReceiveJobsResponse;
import io.gokafka.transport.grpc.proto.SettleJobsRequest;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Workers that wait for jobs, go away, or stop reading. */
@Timeout(60)
final class ReceiveJobsTest {
    private static final ReceiveJobsRequest RECEIVE =
            ReceiveJobsRequest.newBuilder().setQueue("q").setMaxWaitMs(60_000).build();

    private final GrpcWorld world = new GrpcWorld(Map.of("grpc-max-in-flight-bytes", "4MiB"));
    private final BlockingQueue<CompletableFuture<ReceiveJobs.Result>> waiting = new LinkedBlockingQueue<>();
    private final BlockingQueue<Settlement> settled = new LinkedBlockingQueue<>();

    ReceiveJobsTest() {
        world.broker.answersWith(request -> {
            if (request instanceof SettleJobs settle) {
                settled.addAll(settle.settlements());
                return CompletableFuture.completedFuture(new SettleJobs.Result(List.of()));
            }
            CompletableFuture<ReceiveJobs.Result> response = new CompletableFuture<>();
            waiting.add(response);
            return response;
        });
    }

    @AfterEach
    void close() {
        world.close();
    }

    @Test
    void waitingReceivesLeaveTheirConnectionRoomToSettle() {
        List<Future<ReceiveJobsResponse>> calls =
                Stream.generate(this::receive).limit(1000).toList();
        Await.until(
                "all wait or are rejected",
                () -> waiting.size() + calls.stream().filter(Future::isDone).count() == 1000);
        assertEquals(900, waiting.size());
        Future<?> rejected = calls.stream().filter(Future::isDone).findAny().orElseThrow();
        assertTrue(
                assertThrows(ExecutionException.class, rejected::get).toString().contains("use more connections"));

        SettleJobsRequest settle = SettleJobsRequest.newBuilder().setQueue("q").build();
        assertEquals(
                0, QueuesGrpc.newBlockingStub(world.channel).settleJobs(settle).getFailuresCount());
    }

    @Test
    void aCanceledOrExpiredCallCancelsTheReceive() throws InterruptedException {
        Future<?> call = receive();
        CompletableFuture<?> canceled = waiting.take();
        call.cancel(true);
        Await.until("the broker knows", canceled::isCancelled);

        var impatient = QueuesGrpc.newBlockingStub(world.channel).withDeadlineAfter(500, TimeUnit.MILLISECONDS);
        assertThrows(StatusRuntimeException.class, () -> impatient.receiveJobs(RECEIVE));
        Await.until("the broker knows", waiting.take()::isCancelled);
    }

    @Test
    void jobsAreReturnedIfTheyDoNotFitInMemoryOrAreNeverRead() throws InterruptedException {
        ClientCall<ReceiveJobsRequest, ReceiveJobsResponse> unread =
                world.channel.newCall(QueuesGrpc.getReceiveJobsMethod(), CallOptions.DEFAULT);
        CompletableFuture<Metadata> begun = new CompletableFuture<>();
        unread.start(
                new ClientCall.Listener<>() {
                    @Override
                    public void onHeaders(Metadata headers) {
                        begun.complete(headers);
                    }
                },
                new Metadata());
        unread.sendMessage(RECEIVE);
        unread.halfClose();
        waiting.take().complete(job("unread", 16 << 20));
        begun.join();

        Future<?> second = receive();
        waiting.take().complete(job("no room", 1 << 20));
        assertTrue(
                assertThrows(ExecutionException.class, second::get).toString().contains("grpc-answers"));
        assertEquals(new Settlement("no room", Settlement.Outcome.RETURN, ""), settled.take());

        unread.cancel("the worker has gone away", null);
        assertEquals(new Settlement("unread", Settlement.Outcome.RETURN, ""), settled.take());
    }

    @Test
    void aShutdownDeliversTheJobsThatWereJustLockedAndEndsTheOtherReceives() throws Exception {
        Future<ReceiveJobsResponse> lucky = receive();
        CompletableFuture<ReceiveJobs.Result> locked = waiting.take();
        Future<?> idle = receive();
        CompletableFuture<?> stillWaiting = waiting.take();

        Thread closing = Thread.startVirtualThread(world.transport::close);
        locked.complete(job("r", 10));
        assertEquals("r", lucky.get().getJobs(0).getReceipt());
        assertTrue(assertThrows(ExecutionException.class, idle::get).toString().contains("UNAVAILABLE"));
        closing.join();
        assertTrue(stillWaiting.isCancelled());
        assertEquals(List.of(), List.copyOf(settled));
    }

    private Future<ReceiveJobsResponse> receive() {
        return QueuesGrpc.newFutureStub(world.channel).receiveJobs(RECEIVE);
    }

    private static ReceiveJobs.Result job(String receipt, int bytes) {
        Record record = new Record(0, 0, null, new byte[bytes], List.of());
        return new ReceiveJobs.Result(List.of(new Job(receipt, "t", 0, record, 1, Duration.ofSeconds(30))), List.of());
    }
}
