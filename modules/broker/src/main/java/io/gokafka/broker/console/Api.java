package io.gokafka.broker.console;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.group.text.Printable;
import io.gokafka.broker.http.HttpAnswer;
import io.gokafka.broker.http.HttpRequest;
import io.gokafka.broker.http.Json;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Lets a request in, finds its route, and writes its answer or its failure as JSON. Safe for use by several threads. */
final class Api {
    private static final int LARGE_BODY = 32 << 10;
    private static final int WAIT_SECONDS = 3;

    private record Problem(String error, String message) {}

    private final Backend backend;
    private final Admission admission;
    private final List<Route> routes;

    /** Searches and large bodies take memory and CPU from producers and consumers. */
    private final Semaphore heavy = new Semaphore(2, true);

    private final Semaphore light = new Semaphore(32, true);

    Api(Backend backend, Admission admission) {
        this.backend = backend;
        this.admission = admission;
        routes = Routes.all(admission);
    }

    HttpAnswer answer(HttpRequest request) throws InterruptedException {
        try {
            RequestContext client = admission.client(request);
            List<String> segments = request.segments();
            List<Route> here =
                    routes.stream().filter(route -> route.isAt(segments)).toList();
            Optional<Route> route = here.stream()
                    .filter(each -> each.method().equals(request.isGet() ? "GET" : request.method()))
                    .findFirst();
            return route.isEmpty() ? unknown(here) : HttpAnswer.json(HttpAnswer.OK, run(route.get(), request, client));
        } catch (RequestException e) {
            return problem(HttpAnswer.statusOf(e.code()), e.code(), e.failure().message());
        }
    }

    private String run(Route route, HttpRequest request, RequestContext client) throws InterruptedException {
        Optional<String> objection = switch (route.kind()) {
            case SHOWS -> Optional.empty();
            case SHOWS_RECORDS -> admission.noRecords(client, request);
            case CHANGES -> admission.noChanges(client);
        };
        if (objection.isPresent()) {
            throw Admission.forbidden(objection.get());
        }
        Semaphore turns = route.kind() == Route.Kind.SHOWS_RECORDS || request.length() > LARGE_BODY ? heavy : light;
        if (!turns.tryAcquire(WAIT_SECONDS, TimeUnit.SECONDS)) {
            throw new RequestException(
                    ErrorCode.OVERLOADED,
                    "the console of this broker is busy; try again, or use that of another broker");
        }
        try {
            Object answer = route.action()
                    .answer(new Call(backend, client, request, route.nameIn(request.segments()), Fields.of(request)));
            if (route.kind() == Route.Kind.CHANGES) {
                backend.surveyor().outdated();
            }
            return Json.of(answer);
        } finally {
            turns.release();
        }
    }

    private static HttpAnswer unknown(List<Route> here) {
        String methods = here.stream().map(Route::method).collect(Collectors.joining(", "));
        return here.isEmpty()
                ? problem(
                        "404 Not Found",
                        ErrorCode.INVALID_REQUEST,
                        "the API has no such path; docs/console.md lists all, such as /api/v1/topics")
                : problem("405 Method Not Allowed", ErrorCode.INVALID_REQUEST, "this path takes " + methods)
                        .with("Allow: " + methods);
    }

    private static HttpAnswer problem(String status, ErrorCode code, String message) {
        return HttpAnswer.json(status, Json.of(new Problem(code.name(), Printable.message(message))));
    }
}
