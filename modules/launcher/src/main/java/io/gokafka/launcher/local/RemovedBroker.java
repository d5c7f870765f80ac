package io.gokafka.launcher.local;

import io.gokafka.api.HostPort;
import io.gokafka.api.access.Security;
import io.gokafka.broker.http.HttpAnswer;
import io.gokafka.broker.http.HttpHandler;
import io.gokafka.broker.http.HttpRequest;
import io.gokafka.broker.http.HttpServer;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;

/**
 * Serves health probes in place of a removed broker, under a supervisor that would restart any process that exits. The Helm chart takes
 * status 410 as proof that the pod can be dropped.
 */
final class RemovedBroker implements HttpHandler {
    /** Has no {@code GOKAFKA_} prefix, because such variables are read as settings. */
    static final String VARIABLE = "IDLE_AFTER_REMOVAL";

    private static final String ADVICE =
            "this broker was removed from the cluster and will stay idle until it is stopped."
                    + " Reduce the chart's replicas or remove the container. To rejoin, start the broker with an empty volume";

    private RemovedBroker() {}

    /** Serves the address until the latch opens. */
    static void idle(HostPort address, CountDownLatch stopped) throws InterruptedException {
        try (HttpServer _ = HttpServer.start(address, new RemovedBroker(), Security.OFF)) {
            System.getLogger(RemovedBroker.class.getName()).log(System.Logger.Level.WARNING, ADVICE);
            stopped.await();
        }
    }

    @Override
    public Optional<HttpAnswer> answerAtOnce(HttpRequest request) {
        return Optional.of(answer(request));
    }

    @Override
    public HttpAnswer answer(HttpRequest request) {
        return request.path().equals("/health/live")
                ? HttpAnswer.of(HttpAnswer.OK, "text/plain", "ok\n")
                : HttpAnswer.error(410, ADVICE);
    }
}
