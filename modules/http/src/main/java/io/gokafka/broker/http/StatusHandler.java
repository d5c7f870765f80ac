package io.gokafka.broker.http;

import io.gokafka.api.access.Security;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.security.Operation;
import io.gokafka.api.security.Right;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Serves health probes and {@code /cluster}, and passes other paths to {@link StatusSource#page}. Thread-safe. */
public final class StatusHandler implements HttpHandler {
    private static final String DEFAULT_TRANSPORT = "grpc";
    private static final int MAX_LISTED = 10;

    private final StatusSource source;
    private final Security security;
    private final KnownHosts hosts;

    /** Creates a handler for one broker. */
    public StatusHandler(StatusSource source, Security security, KnownHosts hosts) {
        this.security = security;
        this.source = source;
        this.hosts = hosts;
    }

    @Override
    public Optional<HttpAnswer> answerAtOnce(HttpRequest request) {
        return switch (request.path()) {
            case "/health/live" -> Optional.of(request.isGet() ? HttpAnswer.ok("ok\n") : HttpAnswer.onlyGet());
            case "/health/ready" -> Optional.of(request.isGet() ? ready(request) : HttpAnswer.onlyGet());
            default -> Optional.empty();
        };
    }

    /** A probe may use any host name, but the remarks name topics, so they are shown only to callers who may see topics without a login. */
    private HttpAnswer ready(HttpRequest request) {
        return switch (source.readiness()) {
            case Readiness.Ready _ when security.isRequired() || !hosts.admits(request) -> HttpAnswer.ok("ok\n");
            case Readiness.Ready(List<String> remarks) ->
                HttpAnswer.ok(
                        Stream.concat(Stream.of("ok"), remarks.stream()).collect(Collectors.joining("\n", "", "\n")));
            case Readiness.NotReady(String reason) -> HttpAnswer.error(503, reason);
        };
    }

    /** Shows partition names under the same rule as {@link #ready}. */
    private HttpAnswer inSync(HttpRequest request) throws InterruptedException {
        String tolerated = request.parameters().get("tolerate");
        if (tolerated != null && !tolerated.equals("full-majority")) {
            return HttpAnswer.error(400, "invalid value for parameter 'tolerate'; only full-majority is allowed");
        }
        if (source.readiness() instanceof Readiness.NotReady(String reason)) {
            return HttpAnswer.error(503, reason);
        }
        List<String> behind = source.replicasNotInSync(tolerated != null);
        if (behind.isEmpty()) {
            return HttpAnswer.ok("ok\n");
        }
        int named = security.isRequired() || !hosts.admits(request) ? 0 : MAX_LISTED;
        return HttpAnswer.error(
                503,
                Stream.concat(
                                Stream.of("out-of-sync replicas on this broker: " + behind.size()),
                                behind.stream().limit(named))
                        .collect(Collectors.joining("\n")));
    }

    @Override
    public HttpAnswer answer(HttpRequest request) throws InterruptedException {
        if (request.path().equals("/health/in-sync")) {
            return request.isGet() ? inSync(request) : HttpAnswer.onlyGet();
        }
        if (request.path().equals("/cluster")) {
            return request.isGet() ? cluster(request) : HttpAnswer.onlyGet();
        }
        return source.page(request)
                .map(page -> page.compressedFor(request))
                .orElseGet(() ->
                        HttpAnswer.error(404, "not found; try /, /metrics, /health/live, /health/ready or /cluster"));
    }

    /** The CLI and the previous release's brokers use HTTP/1.0 with whatever host name they were given. They get no topics. */
    private HttpAnswer cluster(HttpRequest request) throws InterruptedException {
        RequestContext client = new HttpLogin(security).observer(request);
        boolean isUnknown = HttpLogin.isAnonymous(client) && !hosts.admits(request);
        if (isUnknown && !request.isHttp10()) {
            hosts.check(request);
        }
        return request.peer()
                .compute(() -> document(
                        request,
                        source.cluster()
                                .only(topic -> !isUnknown
                                        && security.rights().has(client, Right.topic(Operation.DESCRIBE, topic)))));
    }

    private HttpAnswer document(HttpRequest request, ClusterView cluster) {
        Map<String, String> parameters = request.parameters();
        boolean wantsText = parameters.containsKey("format")
                ? parameters.get("format").equals("text")
                : request.header("accept").toLowerCase(Locale.ROOT).startsWith("text/plain");
        return wantsText
                ? HttpAnswer.ok(ClusterDocument.lines(
                        withSelf(cluster), parameters.getOrDefault("transport", DEFAULT_TRANSPORT)))
                : HttpAnswer.json(HttpAnswer.OK, ClusterDocument.json(cluster));
    }

    /** A broker that knows of no members lists itself, so that brokers can form a cluster through their HTTP addresses. */
    private ClusterView withSelf(ClusterView cluster) {
        return cluster.brokers().isEmpty()
                ? new ClusterView(
                        cluster.clusterId(),
                        cluster.self(),
                        cluster.metadataLeader(),
                        source.self().stream().toList(),
                        cluster.topics())
                : cluster;
    }
}
