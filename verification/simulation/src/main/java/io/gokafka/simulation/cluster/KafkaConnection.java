package io.gokafka.simulation.cluster;

import io.gokafka.api.access.Rights;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.security.Session;
import io.gokafka.simulation.kafka.Connection;
import io.gokafka.simulation.runtime.EventLoop;
import io.gokafka.simulation.runtime.SimulatedProcess;
import io.gokafka.simulation.runtime.Waits;
import io.gokafka.simulation.world.Scheduler;
import io.gokafka.transport.kafka.api.Api;
import io.gokafka.transport.kafka.api.Call;
import io.gokafka.transport.kafka.api.Cleanups;
import io.gokafka.transport.kafka.api.ConnectionEndException;
import io.gokafka.transport.kafka.api.Login;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * A client's connection to a broker's Kafka port. Requests and answers keep their order. After one of them is lost, the connection is
 * silent. A request may be held up on its way for longer than its client waits, and is served all the same.
 */
final class KafkaConnection implements Connection {
    private static final long MAX_HOLD_NANOS = 8_000_000_000L;

    private final Cluster cluster;
    private final int node;
    private final BrokerProcess broker;
    private final SimulatedProcess client = SimulatedProcess.current();
    private final Deque<Exchange> unanswered = new ArrayDeque<>();
    private final Deque<Exchange> unread = new ArrayDeque<>();
    private final Deque<Exchange> inProgress = new ArrayDeque<>();
    private final Cleanups cleanups = new Cleanups();
    private final String remote;
    private Optional<CompletableFuture<?>> longPoll = Optional.empty();
    private long heldUntil;
    /** The broker has seen that the client has closed the connection. */
    private boolean hasEnded;

    private boolean isReading;
    private boolean isSilent;
    private boolean isClosed;
    private boolean hangsUp;

    private static final class Exchange {
        final short version;
        final ApiMessage request;
        final CompletableFuture<ApiMessage> atBroker = new CompletableFuture<>();
        final CompletableFuture<ApiMessage> atClient = new CompletableFuture<>();

        Exchange(short version, ApiMessage request) {
            this.version = version;
            this.request = request;
        }
    }

    KafkaConnection(Cluster cluster, int node, BrokerProcess broker) {
        this.cluster = cluster;
        this.node = node;
        this.broker = broker;
        remote = "127.0.0.1:" + cluster.newClientPort();
        broker.process().atDeath(this::hangUp);
    }

    @Override
    public CompletableFuture<ApiMessage> send(int version, ApiMessage request) {
        if (isClosed) {
            return CompletableFuture.failedFuture(new IOException("the connection is closed"));
        }
        Exchange exchange = new Exchange((short) version, request);
        unanswered.add(exchange);
        Scheduler chance = cluster.chance();
        if (chance.perMille(cluster.heldRequestsPerMille())) {
            heldUntil = Math.max(heldUntil, chance.now() + chance.between(0, MAX_HOLD_NANOS >> chance.below(6)));
        }
        isSilent = isSilent || !cluster.send(node, broker.machine().node(), broker.process(), () -> arrived(exchange));
        return exchange.atClient;
    }

    @Override
    public void close() {
        isClosed = true;
        isSilent = isSilent
                || !cluster.send(
                        node,
                        broker.machine().node(),
                        broker.process(),
                        () -> broker.process().start("kafka-close", this::ended));
    }

    private void ended() {
        hasEnded = true;
        isSilent = true;
        longPoll.ifPresent(waiting -> waiting.cancel(true));
        startReading();
    }

    private void arrived(Exchange exchange) {
        unread.add(exchange);
        startReading();
    }

    private void startReading() {
        if (!isReading) {
            isReading = true;
            broker.process().start("kafka-reader", this::read);
        }
    }

    private void read() throws InterruptedException {
        for (Exchange next = unread.poll(); next != null; next = unread.poll()) {
            if (heldUntil > System.nanoTime()) {
                Waits.exactly(heldUntil - System.nanoTime());
            }
            if (broker.kafkaPort.isEmpty()) {
                hangUp();
                return;
            }
            serve(broker.kafkaPort.get().find(next.request.apiKey()).orElseThrow(), next);
        }
        isReading = false;
        if (hasEnded) {
            cleanups.run();
        }
    }

    @SuppressWarnings("unchecked") // an API takes the class of its key
    private <Q extends ApiMessage> void serve(Api<Q> api, Exchange exchange) throws InterruptedException {
        inProgress.add(exchange);
        cluster.requestArrives(api.key(), broker.machine());
        Call call = new Call(
                exchange.version,
                new RequestContext(client.toString(), remote),
                SimulatedPlugins.KAFKA,
                () -> hangsUp = true,
                Rights.ALL,
                Login.as(Session.ANONYMOUS),
                cleanups);
        CompletableFuture<? extends ApiMessage> answering = api.answer((Q) exchange.request, call);
        longPoll = api.isLongPoll() ? Optional.of(answering) : Optional.empty();
        CompletableFuture<?> answered = answering.handle((answer, fault) -> {
            if (fault == null) {
                exchange.atBroker.complete(answer);
            } else {
                exchange.atBroker.completeExceptionally(
                        fault instanceof CompletionException ? fault.getCause() : fault);
            }
            sendAnswers();
            return null;
        });
        if (!api.isPipelined()) {
            answered.join();
        }
    }

    private void sendAnswers() {
        while (!inProgress.isEmpty() && inProgress.getFirst().atBroker.isDone()) {
            Exchange done = inProgress.removeFirst();
            if (!done.atBroker.isCompletedExceptionally()) {
                toClient(() -> {
                    unanswered.remove(done);
                    done.atClient.complete(done.atBroker.resultNow());
                });
            } else if (done.atBroker.isCancelled() || done.atBroker.exceptionNow() instanceof ConnectionEndException) {
                hangsUp = true;
            } else {
                EventLoop.current().fail(done.atBroker.exceptionNow());
            }
            if (hangsUp) {
                hangUp();
            }
        }
    }

    private void hangUp() {
        toClient(() -> {
            isClosed = true;
            unanswered.forEach(exchange ->
                    exchange.atClient.completeExceptionally(new IOException("the broker has closed the connection")));
        });
        isSilent = true;
    }

    private void toClient(Runnable task) {
        isSilent = isSilent || !cluster.send(broker.machine().node(), node, client, task);
    }
}
