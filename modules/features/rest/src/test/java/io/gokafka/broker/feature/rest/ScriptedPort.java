package io.gokafka.broker.feature.rest;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.gokafka.api.HostPort;
import io.gokafka.api.access.Security;
import io.gokafka.api.config.Settings;
import io.gokafka.api.record.Record;
import io.gokafka.api.request.Job;
import io.gokafka.api.request.ReceiveJobs;
import io.gokafka.api.request.Request;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.Requests;
import io.gokafka.api.request.Response;
import io.gokafka.api.request.SettleJobs;
import io.gokafka.api.request.Settlement;
import io.gokafka.api.schema.SchemaFormats;
import io.gokafka.broker.feature.contract.SchemaCache;
import io.gokafka.broker.http.HttpProfile;
import io.gokafka.broker.http.HttpServer;
import io.gokafka.broker.http.KnownHosts;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** The real port and routes in front of a broker whose responses the test chooses, at the moment that it chooses. */
final class ScriptedPort implements Requests, AutoCloseable {
    private static final HostPort ANY_PORT = new HostPort("127.0.0.1", 0);

    /** A request that has reached the broker. */
    record Pending(Request<?> request, CompletableFuture<Response> response) {
        void deliver(Job... jobs) {
            response.complete(new ReceiveJobs.Result(List.of(jobs), List.of()));
        }
    }

    final HttpServer server;
    private final BlockingQueue<Pending> pending = new LinkedBlockingQueue<>();
    private final List<Socket> sockets = new ArrayList<>();
    private volatile Supplier<CompletableFuture<Response>> responses = CompletableFuture::new;

    ScriptedPort(int connections) {
        Routes routes = new Routes();
        new JobRoutes(new SchemaCache(SchemaFormats.of(List::of))).addTo(routes);
        Admission admission = new Admission(Security.OFF, KnownHosts.of(Settings.defaults(), ANY_PORT));
        RestHandler handler = new RestHandler(
                this, admission, HttpProfile.applications(connections), CompletableFuture.completedFuture(routes));
        server = HttpServer.start(ANY_PORT, handler, Security.OFF);
    }

    static Job job(String receipt, byte[] value) {
        return new Job(receipt, "mails", 0, new Record(7, 1, null, value, List.of()), 1, Duration.ofSeconds(30));
    }

    /** Chooses the futures of later requests. */
    void respondWith(Supplier<CompletableFuture<Response>> futures) {
        responses = futures;
    }

    @Override
    @SuppressWarnings("unchecked") // the test chooses a response of the right type
    public <R extends Response> CompletableFuture<R> submit(Request<R> request, RequestContext context) {
        CompletableFuture<Response> response = responses.get();
        pending.add(new Pending(request, response));
        return (CompletableFuture<R>) response;
    }

    Pending next() throws InterruptedException {
        return Objects.requireNonNull(pending.poll(30, TimeUnit.SECONDS), "no request arrived");
    }

    boolean isIdle() {
        return pending.isEmpty();
    }

    /** Confirms the next request, which must return jobs, and gives their receipts. */
    List<String> nextReturns() throws InterruptedException {
        Pending next = next();
        next.response().complete(new SettleJobs.Result(List.of()));
        return assertInstanceOf(SettleJobs.class, next.request()).settlements().stream()
                .filter(each -> each.outcome() == Settlement.Outcome.RETURN)
                .map(Settlement::receipt)
                .toList();
    }

    /** Opens a connection with a small receive buffer, and sends a receive. */
    Socket receive(String body) throws IOException {
        Socket socket = new Socket();
        sockets.add(socket);
        socket.setReceiveBufferSize(4096);
        socket.setSoTimeout(30_000);
        socket.connect(new InetSocketAddress("127.0.0.1", server.boundAddress().port()));
        String head = "POST /v1/queues/mails/receive HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\n"
                + "Content-Length: " + body.length() + "\r\n\r\n";
        socket.getOutputStream().write((head + body.replace('\'', '"')).getBytes(UTF_8));
        return socket;
    }

    static int status(Socket socket) throws IOException {
        return Integer.parseInt(new String(socket.getInputStream().readNBytes(12), UTF_8).substring(9));
    }

    @Override
    public void close() throws IOException {
        responses = () -> CompletableFuture.completedFuture(new SettleJobs.Result(List.of()));
        for (Socket socket : sockets) {
            socket.close();
        }
        pending.forEach(each -> each.response().cancel(true));
        server.close();
    }
}
