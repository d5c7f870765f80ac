package io.gokafka.broker.feature.rest;

import io.gokafka.api.request.ExtendJobs;
import io.gokafka.api.request.Job;
import io.gokafka.api.request.ReceiptFailure;
import io.gokafka.api.request.ReceiveJobs;
import io.gokafka.api.request.SettleJobs;
import io.gokafka.api.request.Settlement;
import io.gokafka.broker.feature.contract.SchemaCache;
import io.gokafka.broker.http.HttpAnswer;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** The routes that receive, extend and settle jobs. Thread-safe. */
record JobRoutes(SchemaCache schemas) {
    /** Not zero, or a plain loop would spin. Below the 30 s after which many proxies and HTTP clients give up. */
    private static final Duration DEFAULT_WAIT = Duration.ofSeconds(20);

    private static final HttpAnswer DONE = HttpAnswer.json(HttpAnswer.OK, "{}\n");

    private record FailureView(String receipt, String code, String message) {}

    void addTo(Routes routes) {
        routes.add("POST", "/v1/queues/{queue}/receive", this::receive);
        routes.add("POST", "/v1/queues/{queue}/extend", JobRoutes::extend);
        routes.add("POST", "/v1/queues/{queue}/settle", JobRoutes::settle);
    }

    private HttpAnswer receive(RestCall call) throws InterruptedException {
        Fields fields = call.fields("maxJobs", "waitMs", "lockMs", "keyFormat", "valueFormat", "raw", "settlements");
        ReceiveJobs request = new ReceiveJobs(
                call.name(),
                fields.number("maxJobs", 1, ReceiveJobs.MAX_JOBS).orElse(1L).intValue(),
                fields.number("waitMs", 0, ReceiveJobs.MAX_WAIT.toMillis())
                        .map(Duration::ofMillis)
                        .orElse(DEFAULT_WAIT),
                lock(fields),
                settlements(fields));
        JobsJson.Format keys = fields.choice("keyFormat", JobsJson.Format.class).orElse(JobsJson.Format.TEXT);
        JobsJson.Format values =
                fields.choice("valueFormat", JobsJson.Format.class).orElse(JobsJson.Format.TEXT);
        boolean isRaw = fields.flag("raw");
        if (isRaw && (request.maxJobs() > 1 || fields.has("keyFormat") || fields.has("valueFormat"))) {
            throw RestError.invalid("'raw' returns the bytes of one job; remove maxJobs, keyFormat and valueFormat");
        }

        Handout handout = new Handout(call);
        ReceiveJobs.Result result = handout.receive(request);
        check(result.failures(), request.settlements().size());
        List<Job> jobs = result.jobs();
        if (isRaw) {
            return jobs.isEmpty() ? RawJob.NONE : RawJob.of(jobs.getFirst());
        }
        return new JobsJson(call, keys, values, new SchemaDecoder(call, schemas)).respond(jobs, handout);
    }

    private static HttpAnswer extend(RestCall call) throws InterruptedException {
        Fields fields = call.fields("receipts", "lockMs");
        if (!fields.has("receipts")) {
            throw fields.missing("receipts");
        }
        List<String> receipts = fields.texts("receipts", ReceiveJobs.MAX_JOBS);
        check(call.ask(new ExtendJobs(call.name(), receipts, lock(fields))).failures(), receipts.size());
        return DONE;
    }

    private static HttpAnswer settle(RestCall call) throws InterruptedException {
        Fields fields = call.fields("settlements");
        if (!fields.has("settlements")) {
            throw fields.missing("settlements");
        }
        List<Settlement> settlements = settlements(fields);
        check(call.ask(new SettleJobs(call.name(), settlements)).failures(), settlements.size());
        return DONE;
    }

    private static Duration lock(Fields fields) {
        return fields.number("lockMs", ReceiveJobs.MIN_LOCK.toMillis(), ReceiveJobs.MAX_LOCK.toMillis())
                .map(Duration::ofMillis)
                .orElse(Duration.ZERO);
    }

    private static List<Settlement> settlements(Fields fields) {
        return fields.objects("settlements", ReceiveJobs.MAX_JOBS, "receipt", "outcome", "reason").stream()
                .map(each -> new Settlement(
                        each.requiredText("receipt"),
                        each.choice("outcome", Settlement.Outcome.class).orElseThrow(() -> each.missing("outcome")),
                        each.text("reason").orElse("")))
                .toList();
    }

    /**
     * One failed receipt fails the request, so that no client can overlook it. An unknown outcome decides the status, because the client
     * must then repeat the request.
     */
    private static void check(List<ReceiptFailure> failures, int receipts) {
        if (failures.isEmpty()) {
            return;
        }
        RestError worst = errors(failures)
                .max(Comparator.comparing(RestError::isRetriable))
                .orElseThrow();
        String count = receipts == 1
                ? ""
                : failures.size() + " of " + receipts + " receipts failed, and the others succeeded: ";
        throw new RestError(worst.status(), worst.code(), count + worst.getMessage())
                .with("failures", failures.stream().map(JobRoutes::view).toList());
    }

    private static Stream<RestError> errors(List<ReceiptFailure> failures) {
        return failures.stream().map(each -> RestError.of(each.failure()));
    }

    private static FailureView view(ReceiptFailure failed) {
        return new FailureView(
                failed.receipt(),
                RestError.of(failed.failure()).code(),
                failed.failure().message());
    }
}
