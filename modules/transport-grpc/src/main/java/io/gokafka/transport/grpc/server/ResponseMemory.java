package io.gokafka.transport.grpc.server;

import io.gokafka.api.request.Response;
import io.gokafka.api.storage.LogSlice;
import io.gokafka.common.memory.MemoryBudget;
import io.gokafka.common.memory.Reservation;
import io.grpc.stub.ServerCallStreamObserver;

/**
 * The memory held by a response: its slices until it is serialized, and its reservation until the peer has read it. Only fetch responses
 * are large enough to count.
 */
final class ResponseMemory implements AutoCloseable {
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
        long bytes = answer.slices().stream().mapToLong(LogSlice::size).sum();
        try {
            return new ResponseMemory(answer::closeSlices, budget.reserve(bytes), bytes);
        } catch (RuntimeException e) {
            answer.closeSlices();
            throw e;
        }
    }

    /** Ties the reservation to the call, which releases it however it ends. */
    void untilSent(ServerCallStreamObserver<?> call) {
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
        call.setOnCancelHandler(taken);
    }

    @Override
    public void close() {
        closeSlices.run();
        if (!handedOver) {
            share.close();
        }
    }
}
