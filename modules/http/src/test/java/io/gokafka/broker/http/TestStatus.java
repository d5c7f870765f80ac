package io.gokafka.broker.http;

import io.gokafka.api.BrokerId;
import io.gokafka.api.BrokerInfo;
import io.gokafka.api.HostPort;
import io.gokafka.api.access.Security;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Supplier;

/** A cluster of two brokers, the first of which is dead. */
final class TestStatus implements StatusSource {
    static final HostPort ANY_PORT = HostPort.parse("127.0.0.1:0");

    volatile Readiness readiness = new Readiness.Ready();
    volatile Runnable whenAskedForPage = () -> {};
    volatile Security security = Security.OFF;
    volatile Supplier<Optional<HttpAnswer>> otherPages = Optional::empty;

    static HttpServer serve(HostPort address, StatusSource source, Security security) {
        return HttpServer.start(
                address, new StatusHandler(source, security, new KnownHosts(List.of("test"), true)), security);
    }

    /** {@code /echo} logs its client in and answers with the body. {@code /large} has 24 MiB. */
    @Override
    public Optional<HttpAnswer> page(HttpRequest request) throws InterruptedException {
        if (!List.of("/echo", "/large").contains(request.path())) {
            return request.path().startsWith("/names/")
                    ? Optional.of(HttpAnswer.ok(request.segments() + " " + new TreeMap<>(request.parameters())))
                    : otherPages.get();
        }
        String user = new HttpLogin(security).client(request).session().user();
        whenAskedForPage.run();
        byte[] body = request.path().equals("/echo") ? request.body().get() : new byte[24 << 20];
        return Optional.of(new HttpAnswer(200, "text/plain", body, Map.of("User", user)));
    }

    @Override
    public Readiness readiness() {
        return readiness;
    }

    @Override
    public ClusterView cluster() {
        return new ClusterView(
                Optional.of("c-1"),
                new BrokerId("node2"),
                Optional.empty(),
                List.of(broker("node2", 2, true), broker("node1", 1, false)),
                List.of(new ClusterView.Topic(
                        "t",
                        List.of(new ClusterView.Partition(
                                0,
                                Optional.of(new BrokerId("node2")),
                                7,
                                List.of(new BrokerId("node1"), new BrokerId("node2")),
                                Map.of(new BrokerId("node1"), "it is being opened"),
                                OptionalLong.of(42))))));
    }

    private static BrokerInfo broker(String id, int number, boolean alive) {
        return new BrokerInfo(
                new BrokerId(id),
                number,
                Map.of("grpc", new HostPort("::1", 9090 + number), "http", new HostPort("h", 8080)),
                alive);
    }
}
