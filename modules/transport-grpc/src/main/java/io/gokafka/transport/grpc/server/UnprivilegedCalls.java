package io.gokafka.transport.grpc.server;

import io.gokafka.api.request.RequestException;
import io.gokafka.common.port.Admission;
import io.grpc.ForwardingServerCallListener;
import io.grpc.ServerCall;
import java.time.Duration;

/** Throttles the calls and messages of a user who has no permissions at all, and charges that user for the work. */
final class UnprivilegedCalls<Q> extends ForwardingServerCallListener.SimpleForwardingServerCallListener<Q> {
    private final Admission admission;
    private boolean hasTurn = true; // the call's own turn covers its first message

    UnprivilegedCalls(ServerCall.Listener<Q> call, Admission admission) {
        super(call);
        this.admission = admission;
    }

    /** Fails like {@link Admission#reserve}. */
    static void awaitTurn(Admission admission) throws InterruptedException {
        Duration wait = admission.reserve(0);
        if (wait.isPositive()) {
            Thread.sleep(wait);
        }
    }

    @Override
    public void onMessage(Q message) {
        try {
            if (!hasTurn && admission.isWithoutRights()) {
                awaitTurn(admission);
            }
        } catch (RequestException | InterruptedException _) {
            admission.expel("the client has no permissions and exceeded its rate limit");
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
        Runnable charge = admission.beginWork(0);
        try {
            work.run();
        } finally {
            charge.run();
        }
    }
}
