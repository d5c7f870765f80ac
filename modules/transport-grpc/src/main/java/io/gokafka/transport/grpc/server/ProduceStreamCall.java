package io.gokafka.transport.grpc.server;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Failure;
import io.gokafka.api.request.Produce;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.Requests;
import io.gokafka.common.memory.MemoryBudget;
import io.gokafka.common.memory.Reservation;
import io.gokafka.transport.grpc.codec.Failures;
import io.gokafka.transport.grpc.codec.Mappings;
import io.gokafka.transport.grpc.codec.ProduceMapping;
import io.gokafka.transport.grpc.proto.ProduceStreamRequest;
import io.gokafka.transport.grpc.proto.ProduceStreamResponse;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;
import org.jspecify.annotations.Nullable;

/**
 * One produce stream. gRPC delivers messages sequentially, so the broker receives them in order. Responses come from the broker's threads
 * as they become ready.
 *
 * <p>The stream ends once the client has half-closed or the broker is stopping, <em>and</em> every accepted request has its response. State
 * is guarded by this object's lock, under which nothing blocks.
 */
final class ProduceStreamCall extends ServerCall.Listener<ProduceStreamRequest> {
    /** How many messages gRPC may read ahead: enough to hide the handoff from the socket thread, but few enough to hold in memory. */
    private static final int READ_AHEAD = 4;

    /** Reading pauses at this many outstanding responses. */
    private static final int MAX_IN_FLIGHT = 1024;

    private final ServerCall<ProduceStreamRequest, ProduceStreamResponse> call;
    private final Requests broker;
    private final ProduceMapping produce;
    private final RequestContext caller;
    private final MemoryBudget memory;
    private final Drain drain;
    private final Runnable stop = this::stop;

    private int inFlight;
    private int owed; // messages to request from gRPC once there is room
    private @Nullable Status end; // how to end once nothing is in flight
    private Metadata trailers = new Metadata();
    private boolean closed;

    ProduceStreamCall(
            ServerCall<ProduceStreamRequest, ProduceStreamResponse> call,
            Requests broker,
            ProduceMapping produce,
            RequestContext caller,
            MemoryBudget memory,
            Drain drain) {
        this.call = call;
        this.broker = broker;
        this.produce = produce;
        this.caller = caller;
        this.memory = memory;
        this.drain = drain;
    }

    void open() {
        call.request(READ_AHEAD);
        drain.onBegin(stop);
    }

    @Override
    public void onMessage(ProduceStreamRequest message) {
        caller.session()
                .ended()
                .ifPresent(why -> endWith(Failure.of(ErrorCode.SESSION_ENDED, "the session has ended: " + why)));
        if (!accept()) {
            return; // the stream's end tells the client that nothing was done
        }
        Reservation share = null;
        try {
            share = memory.reserve(message.getSerializedSize());
            Reservation held = share;
            var _ = broker.submit(read(message), caller).whenComplete((result, error) -> {
                held.close();
                answered(answer(message.getCorrelation(), result, error));
            });
        } catch (RuntimeException e) {
            if (share != null) {
                share.close();
            }
            answered(failed(message.getCorrelation(), Responses.failure(e)));
        }
        CurrentCall.get().bytes().takenOver();
        readOn();
    }

    private synchronized boolean accept() {
        if (end != null || closed) {
            return false;
        }
        inFlight++;
        return true;
    }

    private Produce read(ProduceStreamRequest message) {
        try {
            return produce.read(message.getRequest());
        } catch (RuntimeException e) {
            throw Responses.unreadable(e).toException();
        }
    }

    private static ProduceStreamResponse answer(
            long correlation, Produce.@Nullable Result result, @Nullable Throwable error) {
        if (result == null) {
            return failed(
                    correlation, Responses.failure(error == null ? new IllegalStateException("no response") : error));
        }
        return ProduceStreamResponse.newBuilder()
                .setCorrelation(correlation)
                .setResult(Mappings.PRODUCE.writeResponse(result))
                .build();
    }

    private static ProduceStreamResponse failed(long correlation, Failure failure) {
        return ProduceStreamResponse.newBuilder()
                .setCorrelation(correlation)
                .setError(Failures.write(failure))
                .build();
    }

    private synchronized void answered(ProduceStreamResponse answer) {
        inFlight--;
        if (closed) {
            return;
        }
        call.sendMessage(answer);
        askForMore();
        endIfIdle();
    }

    private synchronized void readOn() {
        owed++;
        askForMore();
    }

    /** Stops reading requests from a client that is not reading its responses. */
    private void askForMore() {
        if (owed > 0 && !closed && inFlight < MAX_IN_FLIGHT && call.isReady()) {
            call.request(owed);
            owed = 0;
        }
    }

    @Override
    public synchronized void onReady() {
        askForMore();
    }

    @Override
    public synchronized void onHalfClose() {
        if (end == null) {
            end = Status.OK;
        }
        endIfIdle();
    }

    private void stop() {
        endWith(Drain.FAILURE);
    }

    private synchronized void endWith(Failure why) {
        end = Failures.status(why);
        trailers = Failures.trailers(why);
        endIfIdle();
    }

    private void endIfIdle() {
        if (end != null && inFlight == 0 && !closed) {
            closed = true;
            call.close(end, trailers);
        }
    }

    @Override
    public void onComplete() {
        drain.forget(stop);
    }

    @Override
    public void onCancel() {
        drain.forget(stop);
        synchronized (this) {
            closed = true;
        }
    }
}
