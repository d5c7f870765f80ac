package io.gokafka.broker.feature.management.console;

import io.gokafka.api.config.Settings;
import io.gokafka.broker.feature.management.metrics.MetricsPage;
import io.gokafka.broker.feature.management.stats.Denials;
import io.gokafka.broker.http.HttpAnswer;
import io.gokafka.broker.http.HttpRequest;
import io.gokafka.broker.http.HttpRoutes;
import io.gokafka.console.ConsoleFile;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Serves everything except the health checks and {@code /cluster}: the metrics, the console's files and its API. Thread-safe. */
public final class Site {
    /** Nothing is loaded from other origins, no inline script runs, and no other site may frame the console. */
    private static final String POLICY =
            "default-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

    private final Backend backend;
    private final Optional<MetricsPage> metrics;
    private final ConsoleAccess access;
    private @Nullable Api api;

    public Site(Settings settings, Backend backend, MetricsPage metrics) {
        this.backend = backend;
        this.metrics = Optional.of(metrics).filter(page -> page.meters().isOn());
        access = new ConsoleAccess(settings, backend);
    }

    /** See {@link HttpRoutes#answer}. */
    public Optional<HttpAnswer> respond(HttpRequest request) throws InterruptedException {
        if (request.path().equals("/metrics") && metrics.isPresent()) {
            Denials denials = new Denials(backend.security().rights(), access.scraper(request));
            return Optional.of(
                    request.isGet()
                            ? request.peer().compute(() -> metrics.get().respond(request, denials))
                            : HttpAnswer.onlyGet());
        }
        if (access.isOff()) {
            return Optional.empty();
        }
        if (request.path().startsWith("/api/")) {
            return Optional.of(api().respond(request));
        }
        return ConsoleFile.at(request.path())
                .map(file -> request.isGet() ? serve(file, request) : HttpAnswer.onlyGet());
    }

    private HttpAnswer serve(ConsoleFile file, HttpRequest request) {
        String host = request.header("host");
        if (backend.security().isRequired()
                && request.peer().tls().isEmpty()
                && host.matches("[\\w.:\\[\\]-]{1,260}")) {
            return HttpAnswer.error(307, "the console requires HTTPS").with("Location", "https://" + host + "/");
        }
        return new HttpAnswer(HttpAnswer.OK, file.type(), file.content(), Map.of("Content-Security-Policy", POLICY));
    }

    /** Created on the first visit, so that it does not slow down startup. */
    private synchronized Api api() {
        if (api == null) {
            api = new Api(backend, access);
        }
        return api;
    }
}
