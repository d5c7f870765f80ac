package io.gokafka.broker.http;

import java.nio.ByteBuffer;
import java.util.Optional;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.handler.ErrorHandler;
import org.eclipse.jetty.util.Callback;

/** Responds to requests that Jetty itself rejects, in plain text that names the limit and echoes nothing from the client. */
record JettyErrorHandler(HttpHandler handler) implements Request.Handler {
    private static final String NO_HTTP =
            "not an HTTP/1.1 request; this port serves /health/live, /health/ready and /cluster over HTTP";
    private static final String BAD_PATH =
            "malformed path or header; a path must encode a percent sign as %25, and must not contain %00 or go above /";

    @Override
    public boolean handle(Request request, Response response, Callback done) {
        HttpAnswer answer = answer(request, response.getStatus());
        Exchange.putHead(answer, response, false);
        response.write(true, ByteBuffer.wrap(answer.body()), done);
        return true;
    }

    private HttpAnswer answer(Request request, int status) {
        if (status == 414 || status == 431 || Exchange.clientOf(request).lines().isExceeded()) {
            return largeHead();
        }
        if ("No Host".equals(request.getAttribute(ErrorHandler.ERROR_MESSAGE))) {
            // Handwritten probes often lack the header.
            Optional<HttpAnswer> health = handler.answerAtOnce(Exchange.requestOf(request, () -> new byte[0]));
            return health.orElseGet(() -> HttpAnswer.error(400, "HTTP/1.1 requests must include a Host header"));
        }
        return switch (status) {
            case 417 -> HttpAnswer.error(417, "the Expect header supports only 100-continue");
            case 500, 503 -> HttpAnswer.error(status, "the broker is temporarily unavailable; try again");
            default ->
                HttpAnswer.error(
                        400,
                        request.getAttribute(ErrorHandler.ERROR_EXCEPTION) instanceof Throwable why
                                        && why.getCause() instanceof IllegalArgumentException
                                ? BAD_PATH
                                : NO_HTTP);
        };
    }

    static HttpAnswer largeHead() {
        return HttpAnswer.error(
                431,
                "a request can have at most " + HttpLimits.MAX_HEADERS + " headers and " + HttpLimits.MAX_HEAD_BYTES
                        + " bytes of request line and headers");
    }
}
