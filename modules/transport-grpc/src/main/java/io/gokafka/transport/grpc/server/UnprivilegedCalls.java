package io.gokafka.transport.grpc.server;

import io.gokafka.api.request.RequestException;
import io.gokafka.common.port.ConnectionSlot;
import io.grpc.ForwardingServerCallListener;
import io.grpc.ServerCall;
import java.time.Duration;

/** Throttles the calls and messages of a user who has no permissions at all, and charges that user for the work. */
final class UnprivilegedCalls<Q> extends ForwardingServerCallListener.SimpleForwardingServerCallListener<Q> {
    private final ConnectionSlot slot;
    private boolean hasTurn = true; // the call's own turn covers its first message

    UnprivilegedCalls(ServerCall.Listener<Q> call, ConnectionSlot slot) {
        super(call);
        this.slot = slot;
    }

    /** Fails like {@link ConnectionSlot#reserve}. */
    static void awaitTurn(ConnectionSlot slot) throws InterruptedException {
        Duration wait = slot.reserve(0);
        if (wait.isPositive()) {
            Thread.sleep(wait);
        }
    }

    @Override
    public void onMessage(Q message) {
        try {
            if (!hasTurn && slot.hasNoPermissions()) {
                awaitTurn(slot);
            }
        } catch (RequestException | InterruptedException _) {
            slot.evict("the client has no permissions and exceeded its rate limit");
            return;
        }
        hasTurn = false;
        charged(() -> super.onMessage(message));
    }

    /** A unary call is executed here. */
    @Override
    public void onHalfClose() {
        charged(super::onHalfClose);
    }

    private void charged(Runnable work) {
        Runnable charge = slot.beginWork(0);
        try {
            work.run();
        } finally {
            charge.run();
        }
    }
}
