package io.gokafka.transport.grpc.server;

import io.gokafka.api.memory.MemoryBudget;
import io.gokafka.api.memory.Reservation;
import io.gokafka.api.request.Response;
import io.gokafka.api.storage.LogSlice;
import io.grpc.stub.ServerCallStreamObserver;

/**
 * What an answer holds: its slices, until it is serialized, and its share of memory, until the peer has taken it. Only
 * a fetch's answer is large enough to count.
 */
final class AnswerMemory implements AutoCloseable {
    private final Runnable closeSlices;
    private final Reservation share;
    private final long bytes;
    private boolean handedOver;

    private AnswerMemory(Runnable closeSlices, Reservation share, long bytes) {
        this.closeSlices = closeSlices;
        this.share = share;
        this.bytes = bytes;
    }

    /** Takes the memory of an answer; closes the answer if there is none. */
    static AnswerMemory of(Response answer, MemoryBudget budget) {
        long bytes = answer.slices().stream().mapToLong(LogSlice::size).sum();
        try {
            return new AnswerMemory(answer::closeSlices, budget.reserve(bytes), bytes);
        } catch (RuntimeException e) {
            answer.closeSlices();
            throw e;
        }
    }

    /** Hands the share over to the call: it is given back when that is over, however it ends. */
    void untilSent(ServerCallStreamObserver<?> call) {
        handedOver = true;
        AnswerPace pace = AnswerPace.current();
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
