package io.gokafka.transport.grpc.server;

import io.gokafka.common.memory.Reservation;
import io.gokafka.transport.grpc.proto.ConsumeResponse;
import io.grpc.stub.StreamObserver;
import java.util.Optional;

/**
 * Sends a consume stream's messages, one at a time. The last message holds memory until this is closed, which happens once the client has
 * read it. Stalled clients can hold the whole budget for a long time. The others then get small messages, and only a very large single
 * record or batch is rejected. Not thread-safe.
 */
final class ConsumeOutbox implements ConsumeSink, AutoCloseable {
    /** The amount that gRPC buffers before it reports a client as not ready. It is not counted. */
    private static final int SMALL = 32 << 10;

    /** A single record or batch above this size is sent only if memory is available. */
    private static final int LARGE = 1 << 20;

    private final StreamObserver<ConsumeResponse> call;
    private final ConsumeGate gate;
    private final Limits limits;
    private final int maxBytes;
    private Optional<Reservation> memory = Optional.empty();
    private int room;

    ConsumeOutbox(StreamObserver<ConsumeResponse> call, ConsumeGate gate, Limits limits, int maxBytes) {
        this.call = call;
        this.gate = gate;
        this.limits = limits;
        this.maxBytes = maxBytes;
    }

    @Override
    public int room() throws InterruptedException {
        if (room == 0) {
            memory = limits.messages().reserveSpare(maxBytes);
            room = memory.isPresent() ? maxBytes : Math.min(maxBytes, SMALL);
        }
        return room;
    }

    @Override
    public boolean send(ConsumeResponse message) throws InterruptedException {
        if (!gate.awaitReadyUnless(limits.reads()::hasWaiters)) {
            return false;
        }
        makeRoom(message.getSerializedSize());
        call.onNext(message);
        return true;
    }

    private void makeRoom(int bytes) throws InterruptedException {
        if (bytes > Math.max(LARGE, 2L * room)) { // lengths and tags add a little to every message
            close();
            memory = Optional.of(limits.messages().reserve(bytes));
            room = bytes;
        }
    }

    @Override
    public void close() {
        memory.ifPresent(Reservation::close);
    }
}
