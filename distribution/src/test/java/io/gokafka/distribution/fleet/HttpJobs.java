package io.gokafka.distribution.fleet;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/** The REST API. Successive requests go to different brokers, as they would through a load balancer. */
final class HttpJobs implements JobApi {
    private static final Duration TIMEOUT = Duration.ofSeconds(15);
    private static final Duration RETRY_PAUSE = Duration.ofMillis(50);
    private static final int NO_JOB = 204;
    private static final int LOCK_LOST = 409;

    private final HttpClient http;
    private final List<String> addresses;
    private final String queue;
    private final AtomicInteger turn = new AtomicInteger();

    HttpJobs(HttpClient http, List<String> addresses, String queue) {
        this.http = http;
        this.addresses = addresses;
        this.queue = queue;
    }

    @Override
    public Optional<Held> receive(Duration wait) throws InterruptedException {
        HttpResponse<String> response =
                post("receive", "{\"raw\": true, \"waitMs\": %d}".formatted(wait.toMillis()), wait);
        if (response.statusCode() == NO_JOB) {
            return Optional.empty();
        }
        return Optional.of(new Held(
                response.headers().firstValue("Gokafka-Receipt").orElseThrow(), Task.parse(response.body()), (int)
                        response.headers()
                                .firstValueAsLong("Gokafka-Delivery-Count")
                                .orElseThrow()));
    }

    @Override
    public void extend(Held job) throws InterruptedException {
        var _ = post("extend", "{\"receipts\": [\"%s\"]}".formatted(job.receipt()), Duration.ZERO);
    }

    @Override
    public void accept(Held job) throws InterruptedException {
        var _ = post(
                "settle",
                "{\"settlements\": [{\"receipt\": \"%s\", \"outcome\": \"accept\"}]}".formatted(job.receipt()),
                Duration.ZERO);
    }

    private HttpResponse<String> post(String action, String json, Duration wait) throws InterruptedException {
        while (true) {
            String address = addresses.get(turn.getAndIncrement() % addresses.size());
            HttpRequest request = HttpRequest.newBuilder(
                            URI.create("http://" + address + "/v1/queues/" + queue + "/" + action))
                    .header("Content-Type", "application/json")
                    .timeout(wait.plus(TIMEOUT))
                    .POST(HttpRequest.BodyPublishers.ofString(json))
                    .build();
            try {
                HttpResponse<String> response = http.send(request, HttpResponse.BodyHandlers.ofString());
                int status = response.statusCode();
                if (status < 300 || status == LOCK_LOST) {
                    return response;
                }
                if (status != 503 && status != 429) {
                    throw new AssertionError(action + " at " + address + ": " + status + " " + response.body());
                }
            } catch (IOException _) {
                // The broker is down.
            }
            Thread.sleep(RETRY_PAUSE);
        }
    }
}
