package io.gokafka.broker.feature.rest;

import io.gokafka.api.access.Security;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.http.HttpLogin;
import io.gokafka.broker.http.HttpRequest;
import io.gokafka.broker.http.KnownHosts;

/**
 * Decides who may use the port. A web page cannot speak the Kafka protocol, so it gets nothing here either, even if the browser holds a
 * password or a certificate. Thread-safe.
 */
record Admission(Security security, KnownHosts hosts) {
    /** Returns the caller, or throws a {@link RestError} or a {@code RequestException}. */
    RequestContext admit(HttpRequest request) throws InterruptedException {
        if (!request.isGet()) {
            rejectWebPages(request);
        }
        if (security.tls().isPresent()
                && request.peer().tls().isEmpty()
                && request.headers().containsKey("authorization")) {
            throw new RequestException(
                    ErrorCode.UNAUTHENTICATED, "passwords and tokens are accepted only over TLS; use https://");
        }
        RequestContext client = new HttpLogin(security).client(request);
        if (HttpLogin.isAnonymous(client) && !hosts.admits(request)) {
            hosts.check(request);
        }
        return client;
    }

    /**
     * A browser adds {@code Origin} to every POST, even to the page's own host, which defeats DNS rebinding. In case a proxy removes the
     * header, the body must also be JSON, which a browser sends to another site only after a preflight request.
     */
    private static void rejectWebPages(HttpRequest request) {
        if (request.headers().containsKey("origin") || request.headers().containsKey("sec-fetch-site")) {
            throw new RestError(
                    403,
                    "BROWSER_DENIED",
                    "this API rejects requests from web pages, which have an Origin or Sec-Fetch-Site header; call it from your server");
        }
        String type = request.header("content-type").split(";", 2)[0].strip();
        if (request.method().equals("POST") && !type.equalsIgnoreCase("application/json")) {
            throw new RestError(
                    415,
                    "UNSUPPORTED_MEDIA_TYPE",
                    "send the body with 'Content-Type: application/json', as 'curl --json' does");
        }
    }
}
