package io.gokafka.transport.grpc.server;

import io.gokafka.api.memory.Reservation;
import io.gokafka.transport.grpc.proto.ConsumeResponse;
import io.grpc.stub.StreamObserver;
import java.util.Optional;

/**
 * A consume stream's way to its client, one message at a time. The last one takes memory until this is closed, which is when the
 * client has taken it. Clients that take nothing may keep what there is of it for long: the others then get small messages, and only
 * one whose single record or batch is very large is refused. For one thread.
 */
final class ConsumeOutbox implements ConsumeSink, AutoCloseable {
    /** What gRPC itself takes before it calls a client slow: not counted. */
    private static final int SMALL = 32 << 10;

    /** A single record or batch beyond this goes only when there is memory for it. */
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
        if (!gate.awaitReadyUnless(limits.reads()::isWanted)) {
            return false;
        }
        makeRoom(message.getSerializedSize());
        call.onNext(message);
        return true;
    }

    private void makeRoom(int bytes) throws InterruptedException {
        if (bytes > Math.max(LARGE, 2L * room)) { // lengths and tags make any message a little larger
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
