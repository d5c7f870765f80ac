package io.gokafka.simulation.cluster;

import io.gokafka.api.HostPort;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.ExtendJobs;
import io.gokafka.api.request.ReceiveJobs;
import io.gokafka.api.request.Request;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.Requests;
import io.gokafka.api.request.Response;
import io.gokafka.api.request.SettleJobs;
import io.gokafka.api.transport.ClientTransport;
import io.gokafka.simulation.runtime.SimulatedProcess;
import io.gokafka.simulation.world.Scheduler;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.apache.kafka.common.protocol.ApiKeys;

/** Requests of the native API over the simulated network, from a broker, a worker or the operator. Fails as {@link ClientTransport} says. */
final class NativeCalls implements ClientTransport {
    /** A connection that carries nothing is given up after this time. */
    private static final Duration SILENCE = Duration.ofSeconds(30);

    private static final long MAX_HOLD_NANOS = 8_000_000_000L;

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
        private final CompletableFuture<Void> canceled = new CompletableFuture<>();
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
            if (!cluster.send(node, target.machine().node(), target.process(), this::arrive)) {
                giveUpLater();
            }
            var _ = answer.whenComplete((_, _) -> {
                if (answer.isCancelled()) {
                    var _ = cluster.send(
                            node,
                            target.machine().node(),
                            target.process(),
                            () -> Thread.startVirtualThread(() -> canceled.complete(null)));
                }
            });
            return answer;
        }

        /** A worker's request may be held up for longer than the worker waits, and is served all the same. */
        private void arrive() {
            Scheduler chance = cluster.chance();
            if (node > Cluster.OPERATOR && chance.perMille(cluster.heldRequestsPerMille())) {
                target.process()
                        .after(
                                chance.between(0, MAX_HOLD_NANOS >> chance.below(6)),
                                () -> Thread.startVirtualThread(this::serve));
            } else {
                Thread.startVirtualThread(this::serve);
            }
        }

        private void serve() {
            if (target.nativePort.isEmpty()) {
                reply(this::broken);
                return;
            }
            if (request instanceof ReceiveJobs) {
                cluster.requestArrives(ApiKeys.SHARE_FETCH, target.machine());
            } else if (request instanceof SettleJobs || request instanceof ExtendJobs) {
                cluster.requestArrives(ApiKeys.SHARE_ACKNOWLEDGE, target.machine());
            }
            CompletableFuture<R> serving = target.nativePort.get().submit(request, context);
            var _ = canceled.thenRun(() -> serving.cancel(true));
            var _ = serving.whenComplete((result, fault) -> reply(() -> {
                if (fault == null) {
                    answer.complete(result);
                } else {
                    answer.completeExceptionally(fault instanceof CompletionException ? fault.getCause() : fault);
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
