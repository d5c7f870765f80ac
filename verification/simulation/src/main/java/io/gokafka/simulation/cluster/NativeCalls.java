package io.gokafka.simulation.cluster;

import io.gokafka.api.HostPort;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Request;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.Requests;
import io.gokafka.api.request.Response;
import io.gokafka.api.transport.ClientTransport;
import io.gokafka.simulation.runtime.SimulatedProcess;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** Requests of the native API over the simulated network, from a broker or from the operator. Fails as {@link ClientTransport} says. */
final class NativeCalls implements ClientTransport {
    /** A connection that carries nothing is given up after this time. */
    private static final Duration SILENCE = Duration.ofSeconds(30);

    private final Cluster cluster;
    private final int node;

    NativeCalls(Cluster cluster, int node) {
        this.cluster = cluster;
        this.node = node;
    }

    @Override
    public Requests broker(HostPort address) {
        return new Requests() {
            @Override
            public <R extends Response> CompletableFuture<R> submit(Request<R> request, RequestContext context) {
                Optional<BrokerProcess> target =
                        cluster.at(address.host()).filter(broker -> broker.nativePort.isPresent());
                return target.isEmpty()
                        ? CompletableFuture.failedFuture(
                                new RequestException(ErrorCode.UNAVAILABLE, address + " refuses connections"))
                        : new Exchange<>(target.get(), request, context).send();
            }
        };
    }

    @Override
    public void close() {}

    private final class Exchange<R extends Response> {
        private final SimulatedProcess caller = SimulatedProcess.current();
        private final CompletableFuture<R> answer = new CompletableFuture<>();
        private final BrokerProcess target;
        private final Request<R> request;
        private final RequestContext context;

        Exchange(BrokerProcess target, Request<R> request, RequestContext context) {
            this.target = target;
            this.request = request;
            this.context = context;
        }

        CompletableFuture<R> send() {
            target.process().atDeath(() -> reply(this::broken));
            if (!cluster.send(
                    node, target.machine().node(), target.process(), () -> Thread.startVirtualThread(this::serve))) {
                giveUpLater();
            }
            return answer;
        }

        private void serve() {
            if (target.nativePort.isEmpty()) {
                reply(this::broken);
                return;
            }
            var _ = target.nativePort
                    .get()
                    .submit(request, context)
                    .whenComplete((result, fault) -> reply(() -> {
                        if (fault == null) {
                            answer.complete(result);
                        } else {
                            answer.completeExceptionally(
                                    fault instanceof CompletionException ? fault.getCause() : fault);
                        }
                    }));
        }

        private void reply(Runnable completion) {
            if (!answer.isDone()
                    && !cluster.send(
                            target.machine().node(), node, caller, () -> Thread.startVirtualThread(completion))) {
                giveUpLater();
            }
        }

        private void giveUpLater() {
            caller.after(SILENCE.toNanos(), () -> Thread.startVirtualThread(this::broken));
        }

        /** gRPC says {@code UNAVAILABLE} of a request that may be repeated. The caller must cope with both. */
        private void broken() {
            answer.completeExceptionally(new RequestException(
                    ErrorCode.INDETERMINATE, "the connection to " + target.machine() + " has ended"));
        }
    }
}
