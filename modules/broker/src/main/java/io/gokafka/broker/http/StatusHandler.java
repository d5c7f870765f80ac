package io.gokafka.broker.http;

import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.security.Operation;
import io.gokafka.api.security.Right;
import io.gokafka.api.security.Security;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Answers the requests of the status server: one method a path. Safe for use by several threads. */
final class StatusHandler {
    private static final System.Logger LOG = System.getLogger(StatusHandler.class.getName());
    private static final String DEFAULT_TRANSPORT = "grpc";

    private final StatusSource source;
    private final Security security;

    StatusHandler(StatusSource source, Security security) {
        this.security = security;
        this.source = source;
    }

    /** What a request gets; never an exception. */
    HttpAnswer answer(HttpRequest request) {
        try {
            return switch (request.path()) {
                case "/health/live", "/health/ready", "/cluster" -> resource(request);
                default ->
                    source.page(request)
                            .map(page -> page.compressedFor(request))
                            .orElseGet(() -> HttpAnswer.error(
                                    "404 Not Found",
                                    "there is nothing here; try /, /metrics, /health/live, /health/ready or /cluster"));
            };
        } catch (RequestException e) {
            return HttpLogin.refusal(e, request);
        } catch (InterruptedException _) {
            return HttpAnswer.error("503 Service Unavailable", "the broker is shutting down");
        } catch (RuntimeException e) {
            LOG.log(Level.WARNING, "could not answer " + request, e);
            return HttpAnswer.error("500 Internal Server Error", "internal error; the broker's log has the details");
        }
    }

    private HttpAnswer resource(HttpRequest request) throws InterruptedException {
        if (!request.isGet()) {
            return HttpAnswer.onlyGet();
        }
        return switch (request.path()) {
            case "/health/live" -> HttpAnswer.ok("ok\n");
            case "/health/ready" -> ready();
            default -> cluster(request);
        };
    }

    private HttpAnswer ready() {
        return switch (source.readiness()) {
            case Readiness.Ready _ when security.isRequired() -> HttpAnswer.ok("ok\n"); // remarks name topics
            case Readiness.Ready(List<String> remarks) ->
                HttpAnswer.ok(
                        Stream.concat(Stream.of("ok"), remarks.stream()).collect(Collectors.joining("\n", "", "\n")));
            case Readiness.NotReady(String reason) -> HttpAnswer.error("503 Service Unavailable", reason);
        };
    }

    private HttpAnswer cluster(HttpRequest request) throws InterruptedException {
        RequestContext client = new HttpLogin(security).observer(request);
        if (!wantsText(request)) {
            return HttpAnswer.json(
                    HttpAnswer.OK,
                    ClusterDocument.json(source.cluster()
                            .only(topic -> security.rights().has(client, Right.topic(Operation.DESCRIBE, topic)))));
        }
        String transport = request.parameter("transport").orElse(DEFAULT_TRANSPORT);
        return HttpAnswer.ok(ClusterDocument.lines(source.cluster(), transport));
    }

    private static boolean wantsText(HttpRequest request) {
        return request.parameter("format")
                .map(format -> format.equals("text"))
                .orElseGet(
                        () -> request.header("accept").toLowerCase(Locale.ROOT).startsWith("text/plain"));
    }
}
