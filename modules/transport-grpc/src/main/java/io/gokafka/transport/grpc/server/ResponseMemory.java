package io.gokafka.transport.grpc.server;

import io.gokafka.api.request.ReceiveJobs;
import io.gokafka.api.request.Response;
import io.gokafka.api.storage.LogSlice;
import io.gokafka.common.memory.MemoryBudget;
import io.gokafka.common.memory.Reservation;
import io.grpc.stub.ServerCallStreamObserver;
import java.time.Duration;

/**
 * The memory held by a response: its slices until it is serialized, and its reservation until the peer has read it. Only responses with
 * records are large enough to count.
 */
final class ResponseMemory implements AutoCloseable {
    /** Covered by the allowance for an open call. */
    private static final int SMALL_JOBS = 2 << 10;

    /** A job's receipt, names and numbers. */
    private static final int JOB_OVERHEAD = 200;

    /** Jobs are already in memory and locked, so they are returned rather than kept waiting. */
    private static final Duration JOBS_TIMEOUT = Duration.ofMillis(100);

    private final Runnable closeSlices;
    private final Reservation share;
    private final long bytes;
    private boolean handedOver;

    private ResponseMemory(Runnable closeSlices, Reservation share, long bytes) {
        this.closeSlices = closeSlices;
        this.share = share;
        this.bytes = bytes;
    }

    /** Reserves memory for a response, or closes the response if none is available. */
    static ResponseMemory of(Response answer, MemoryBudget budget) {
        if (answer instanceof ReceiveJobs.Result received) {
            long bytes = received.jobs().stream()
                    .mapToLong(job -> JOB_OVERHEAD + job.sizeInBytes())
                    .sum();
            return new ResponseMemory(() -> {}, budget.reserve(bytes > SMALL_JOBS ? bytes : 0, JOBS_TIMEOUT), 0);
        }
        long bytes = answer.slices().stream().mapToLong(LogSlice::size).sum();
        try {
            return new ResponseMemory(answer::closeSlices, budget.reserve(bytes), bytes);
        } catch (RuntimeException e) {
            answer.closeSlices();
            throw e;
        }
    }

    /**
     * Ties the reservation to the call, which releases it however it ends.
     *
     * @param ifUnsent runs if the call ends before the whole response has been written
     */
    void untilSent(ServerCallStreamObserver<?> call, Runnable ifUnsent) {
        handedOver = true;
        ResponsePace pace = ResponsePace.current();
        long begun = System.nanoTime();
        Runnable taken = () -> {
            if (bytes > 0) {
                pace.taken(bytes, System.nanoTime() - begun);
            }
            share.close();
        };
        call.setOnCloseHandler(taken);
        call.setOnCancelHandler(() -> {
            taken.run();
            ifUnsent.run();
        });
    }

    @Override
    public void close() {
        closeSlices.run();
        if (!handedOver) {
            share.close();
        }
    }
}
