package io.gokafka.client;

import io.gokafka.api.request.ExtendJobs;
import io.gokafka.api.request.ReceiptFailure;
import io.gokafka.api.request.ReceiveJobs;
import io.gokafka.api.request.SettleJobs;
import io.gokafka.api.request.Settlement;
import io.gokafka.client.cluster.Caller;
import io.gokafka.common.time.Deadline;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Sends the requests of workers that have no session, and repeats the receipts whose outcome is unknown. Thread-safe. */
final class JobCalls {
    private static final Duration MIN_ATTEMPT = Duration.ofSeconds(1);

    private final Caller caller;

    JobCalls(Caller caller) {
        this.caller = caller;
    }

    ReceiveJobs.Result receive(ReceiveJobs request) {
        if (request.maxWait().isNegative() || request.maxWait().compareTo(ReceiveJobs.MAX_WAIT) > 0) {
            throw new IllegalArgumentException("maxWait must be between 0 and 1 minute, but is " + request.maxWait());
        }
        Deadline wait = Deadline.in(request.maxWait());
        ReceiveJobs.Result result = poll(request, wait, request.settlements());
        if (result.failures().stream().noneMatch(JobCalls::isUnknown)) {
            return result;
        }
        List<ReceiptFailure> failures = settle(request.queue(), request.settlements());
        return failures.isEmpty() ? poll(request, wait, List.of()) : new ReceiveJobs.Result(List.of(), failures);
    }

    private ReceiveJobs.Result poll(ReceiveJobs request, Deadline wait, List<Settlement> settlements) {
        return caller.poll(
                wait, left -> new ReceiveJobs(request.queue(), request.maxJobs(), left, request.lock(), settlements));
    }

    List<ReceiptFailure> extend(String queue, List<String> receipts, Duration lock) {
        // A broker that does not respond must not use up the lock.
        Duration attempt = lock.isPositive()
                ? Collections.min(
                        List.of(caller.requestTimeout(), Collections.max(List.of(MIN_ATTEMPT, lock.dividedBy(6)))))
                : caller.requestTimeout();
        Deadline deadline = caller.operation();
        return untilKnown(
                receipts,
                Function.identity(),
                deadline,
                open -> caller.askAnyBroker(new ExtendJobs(queue, open, lock), deadline, attempt)
                        .failures());
    }

    List<ReceiptFailure> settle(String queue, List<Settlement> settlements) {
        Deadline deadline = caller.operation();
        return untilKnown(
                settlements,
                Settlement::receipt,
                deadline,
                open -> caller.askAnyBroker(new SettleJobs(queue, open), deadline, caller.requestTimeout())
                        .failures());
    }

    private <T> List<ReceiptFailure> untilKnown(
            List<T> all, Function<T, String> receipt, Deadline deadline, Function<List<T>, List<ReceiptFailure>> send) {
        Map<String, ReceiptFailure> failures = new HashMap<>();
        List<T> open = all;
        for (int round = 0; !open.isEmpty() && (round == 0 || caller.backOff(round, deadline)); round++) {
            try {
                List<ReceiptFailure> failed = send.apply(open);
                open.forEach(each -> failures.remove(receipt.apply(each)));
                failed.forEach(each -> failures.put(each.receipt(), each));
            } catch (OperationTimeoutException e) {
                if (round == 0) {
                    throw e;
                }
                break; // the caller still needs the outcomes of the other receipts
            }
            open = open.stream()
                    .filter(each -> isUnknown(failures.get(receipt.apply(each))))
                    .toList();
        }
        return all.stream()
                .map(receipt)
                .map(failures::get)
                .filter(Objects::nonNull)
                .toList();
    }

    private static boolean isUnknown(@Nullable ReceiptFailure receipt) {
        return receipt != null && receipt.failure().code().isRetriable();
    }
}
