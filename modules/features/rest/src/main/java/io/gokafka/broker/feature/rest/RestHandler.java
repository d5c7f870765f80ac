package io.gokafka.broker.feature.rest;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.Requests;
import io.gokafka.broker.http.HttpAnswer;
import io.gokafka.broker.http.HttpHandler;
import io.gokafka.broker.http.HttpLogin;
import io.gokafka.broker.http.HttpProfile;
import io.gokafka.broker.http.HttpRequest;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Serves {@code rest-addr}: admits the client, routes the request, and writes errors as JSON. Thread-safe.
 *
 * @param broker checks permissions and applies quotas
 * @param routes completes when the feature is installed
 */
record RestHandler(Requests broker, Admission admission, HttpProfile profile, CompletableFuture<Routes> routes)
        implements HttpHandler {
    @Override
    public String setting() {
        return RestKeys.ADDRESS.name();
    }

    @Override
    public Optional<HttpAnswer> answerAtOnce(HttpRequest request) {
        return Optional.empty();
    }

    @Override
    public HttpAnswer answer(HttpRequest request) throws InterruptedException {
        try {
            RequestContext client = admission.admit(request);
            if (!routes.isDone()) {
                throw new RequestException(ErrorCode.UNAVAILABLE, "the broker is starting up; try again in a moment");
            }
            Routes.Match match = routes.join().find(request);
            if (!request.query().isEmpty()) {
                throw RestError.invalid("this API has no query parameters; put the options in the JSON body");
            }
            return match.route().respond(new RestCall(request, match.name(), client, broker));
        } catch (RequestException e) {
            return fail(request, RestError.of(e.failure()));
        } catch (RestError e) {
            return fail(request, e);
        }
    }

    private static HttpAnswer fail(HttpRequest request, RestError error) {
        request.peer().delivery().undo();
        return HttpLogin.withChallenge(error.toAnswer(), request);
    }
}
