package io.gokafka.broker.feature.schema.rest;

import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.Requests;
import io.gokafka.broker.http.HttpAnswer;
import io.gokafka.broker.http.HttpHandler;
import io.gokafka.broker.http.HttpLogin;
import io.gokafka.broker.http.HttpRequest;
import io.gokafka.broker.http.KnownHosts;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Serves {@code registry-addr}: authenticates the client, routes the request, and writes errors as JSON. Thread-safe. */
public final class RegistryHandler implements HttpHandler {
    private final Requests broker;
    private final HttpLogin login;
    private final KnownHosts hosts;
    private final RouteTable routes = new RouteTable();

    /**
     * Creates the handler.
     *
     * @param broker checks permissions and writes the audit log
     */
    public RegistryHandler(Requests broker, HttpLogin login, KnownHosts hosts, RestFormats formats) {
        this.broker = broker;
        this.login = login;
        this.hosts = hosts;
        SchemaViews views = new SchemaViews(formats);
        new SchemaRoutes(views).addTo(routes);
        new SubjectRoutes(views).addTo(routes);
        SettingsRoutes.addTo(routes);
    }

    @Override
    public String setting() {
        return "registry-addr";
    }

    @Override
    public Optional<HttpAnswer> answerAtOnce(HttpRequest request) {
        return Optional.empty();
    }

    @Override
    public HttpAnswer answer(HttpRequest request) throws InterruptedException {
        try {
            RequestContext client = admit(request);
            // A base URL with a trailing slash makes clients send paths that start with a double slash.
            List<String> path =
                    request.segments().stream().dropWhile(String::isEmpty).toList();
            return routes.find(request, path)
                    .respond(new RestCall(request, path, request.parameters(), client, broker));
        } catch (RequestException e) {
            return HttpLogin.withChallenge(RestError.of(e).toAnswer(), request);
        } catch (RestError e) {
            return e.toAnswer();
        }
    }

    /** Any web page can make a browser send requests to a loopback address, and can point its own host name there. */
    private RequestContext admit(HttpRequest request) throws InterruptedException {
        if (request.method().equals("POST") && !request.header("origin").isEmpty() && !isJson(request)) {
            // A browser only sends JSON, PUT and DELETE to another site after a preflight request, which this port
            // rejects.
            throw new RestError(
                    RestError.FORBIDDEN, "requests from a web page must use content type " + RestCall.MEDIA_TYPE);
        }
        RequestContext client = login.client(request);
        if (HttpLogin.isAnonymous(client) && !hosts.admits(request)) {
            hosts.check(request);
        }
        return client;
    }

    private static boolean isJson(HttpRequest request) {
        String type = request.header("content-type").toLowerCase(Locale.ROOT);
        return type.startsWith("application/json") || type.startsWith("application/vnd.schemaregistry");
    }
}
