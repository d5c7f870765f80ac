package io.gokafka.client.cluster;

import io.gokafka.api.BrokerId;
import io.gokafka.api.BrokerInfo;
import io.gokafka.api.HostPort;
import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.Destination;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Failure;
import io.gokafka.api.request.Metadata;
import io.gokafka.api.request.Request;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.Response;
import io.gokafka.common.time.Deadline;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Routes a request to the right broker, and retries until it succeeds or times out.
 *
 * <p><b>Failures.</b> Each method throws {@link RequestException}, or an exception from the {@link TimeoutFactory}.
 *
 * <p><b>Threading.</b> Thread-safe.
 */
public final class Caller {
    /** Creates the exception for an operation that has run out of time. */
    @FunctionalInterface
    public interface TimeoutFactory {
        RuntimeException create(String message, RequestException lastFailure);
    }

    private final Cluster cluster;
    private final Duration requestTimeout;
    private final Duration operationTimeout;
    private final TimeoutFactory timeouts;
    private final Backoff backoff;
    private final Coordinators coordinators;
    private final Coordinators transactions;

    /** Creates a caller for a cluster. */
    public Caller(
            Cluster cluster,
            Duration requestTimeout,
            Duration operationTimeout,
            Backoff backoff,
            TimeoutFactory timeouts) {
        this.cluster = cluster;
        this.requestTimeout = requestTimeout;
        this.operationTimeout = operationTimeout;
        this.timeouts = timeouts;
        this.backoff = backoff;
        this.coordinators = Coordinators.ofGroups(cluster, requestTimeout);
        this.transactions = Coordinators.ofTransactions(cluster, requestTimeout);
    }

    /** Sends a request to its {@linkplain Request#destination() destination}. */
    public <R extends Response> R ask(Request<R> request) {
        return ask(request, _ -> Optional.empty());
    }

    /**
     * Sends a request to its destination.
     *
     * @param done maps a failure to the response that it implies if an earlier attempt may have taken effect
     */
    public <R extends Response> R ask(Request<R> request, Function<Failure, Optional<R>> done) {
        Route route = route(request);
        return retry(request, route, operation(), requestTimeout, done);
    }

    /** Sends a long-running request, for which one attempt may use the whole operation timeout. */
    public <R extends Response> R askWithLongTimeout(Request<R> request, Function<Failure, Optional<R>> done) {
        Route route = route(request);
        return retry(request, route, operation(), operationTimeout, done);
    }

    /** Sends a request to its destination, within a deadline. */
    public <R extends Response> R ask(Request<R> request, Deadline deadline) {
        return retry(request, route(request), deadline, requestTimeout, _ -> Optional.empty());
    }

    /**
     * Sends a request whose retry gets a different response than its first execution.
     *
     * @param ifRepeated corrects the response if an earlier attempt may have taken effect
     */
    public <R extends Response> R askNonIdempotent(Request<R> request, UnaryOperator<R> ifRepeated) {
        return retry(
                () -> request, route(request), operation(), () -> requestTimeout, _ -> Optional.empty(), ifRepeated);
    }

    /** Sends a request that any broker handles, and fails over to brokers beyond the bootstrap servers too. */
    public <R extends Response> R askAnyBroker(Request<R> request, Deadline deadline, Duration attempt) {
        cluster.discoverBrokers();
        return retry(request, route(request), deadline, attempt, _ -> Optional.empty());
    }

    /**
     * Like {@link #askAnyBroker}, for a long poll. Both timeouts are extended by its wait.
     *
     * @param request creates each attempt's request from the time that is left to wait
     */
    public <R extends Response> R poll(Deadline wait, Function<Duration, Request<R>> request) {
        cluster.discoverBrokers();
        Supplier<Duration> left = () -> Duration.ofMillis(Math.ceilDiv(Math.max(0, wait.remainingNanos()), 1_000_000));
        return retry(
                () -> request.apply(left.get()),
                new Route.Any(cluster),
                Deadline.in(operationTimeout.plus(left.get())),
                () -> requestTimeout.plus(left.get()),
                _ -> Optional.empty(),
                UnaryOperator.identity());
    }

    /** Pauses after this many failures in a row, and returns whether there is time for another attempt. */
    public boolean backOff(int failures, Deadline deadline) {
        Blocking.pause(Math.min(backoff.nanosAfter(failures), deadline.remainingNanos()), "the next attempt");
        return !deadline.passed();
    }

    /** Sends a request to its destination once. */
    public <R extends Response> R askOnce(Request<R> request, Duration timeout) {
        Route route = route(request);
        try {
            return cluster.connections().call(route.next(), request, timeout);
        } catch (RequestException e) {
            route.failed(e.failure());
            throw e;
        }
    }

    /** Sends a request to a specific broker, without retrying. */
    public <R extends Response> R broker(BrokerId id, Request<R> request) {
        return cluster.connections().call(address(id), request, requestTimeout);
    }

    /** Sends a request to all live brokers in parallel. */
    public <R extends Response> List<R> askAllBrokers(Request<R> request) {
        return repeat(request.getClass().getSimpleName(), operation(), () -> {
            List<BrokerInfo> brokers =
                    cluster.ask(new Metadata(List.of(), false, false)).brokers();
            List<CompletableFuture<R>> answers = brokers.stream()
                    .filter(BrokerInfo::alive)
                    .map(b -> cluster.connections().send(address(b), request, requestTimeout))
                    .toList();
            return answers.stream()
                    .map(answer -> Blocking.await(answer, "broker responses"))
                    .toList();
        });
    }

    /** Sends a request once to all live brokers in parallel, and returns the responses that arrive in time. */
    public <R extends Response> List<R> askLiveBrokers(Request<R> request, Duration atMost) {
        List<CompletableFuture<Optional<R>>> answers =
                metadata(new Metadata(List.of(), false, false)).brokers().stream()
                        .filter(b -> b.alive() && b.endpoint(cluster.endpoint()).isPresent())
                        .map(b -> cluster.connections()
                                .send(address(b), request, atMost)
                                .handle((answer, _) -> Optional.ofNullable(answer)))
                        .toList();
        return answers.stream()
                .flatMap(answer -> Blocking.await(answer, "broker responses").stream())
                .toList();
    }

    /**
     * Sends a request once, in parallel, to the brokers that have responded before. Returns the responses that arrive in time, by address.
     */
    public <R extends Response> Map<HostPort, R> askKnownBrokers(Request<R> request, Duration atMost) {
        Map<HostPort, CompletableFuture<R>> asked = new HashMap<>();
        cluster.connections()
                .answered()
                .forEach(address -> asked.put(address, cluster.connections().send(address, request, atMost)));
        Map<HostPort, R> answers = new HashMap<>();
        asked.forEach((address, sent) -> Blocking.await(
                        sent.handle((answer, _) -> Optional.ofNullable(answer)), "broker responses")
                .ifPresent(answer -> answers.put(address, answer)));
        return answers;
    }

    /** Requests metadata, from several brokers if necessary. */
    public Metadata.Result metadata(Metadata request) {
        return repeat("Metadata", operation(), () -> cluster.ask(request));
    }

    /**
     * Requests one topic's metadata.
     *
     * @throws RequestException with code {@code UNKNOWN_TOPIC} if no broker reports it within a second
     */
    public Metadata.Topic topic(String name, boolean create) {
        Metadata request = new Metadata(List.of(name), false, create);
        return repeat("describing topic '" + name + "'", operation(), () -> {
            Metadata.Result result = cluster.ask(request);
            Failure why = result.failures()
                    .getOrDefault(name, Failure.of(ErrorCode.UNKNOWN_TOPIC, "topic '" + name + "' does not exist"));
            return result.topics().stream()
                    .filter(topic -> topic.name().equals(name))
                    .findFirst()
                    .orElseThrow(why::toException);
        });
    }

    /** How long one attempt may take. */
    public Duration requestTimeout() {
        return requestTimeout;
    }

    /** The deadline of an operation that begins now. */
    public Deadline operation() {
        return Deadline.in(operationTimeout);
    }

    private Route route(Request<?> request) {
        return switch (request.destination()) {
            case Destination.AnyBroker() -> new Route.Any(cluster);
            case Destination.NamedBroker(BrokerId id) -> new Route.ToBroker(() -> address(id));
            case Destination.PartitionLeader(TopicPartition partition) -> toLeader(partition);
            case Destination.GroupCoordinator(String group) -> new Route.ToCoordinator(coordinators, group);
            case Destination.TransactionCoordinator(String id) -> new Route.ToCoordinator(transactions, id);
            case Destination.ChosenBroker() ->
                throw new IllegalArgumentException(
                        "each broker handles " + request.getClass().getSimpleName()
                                + " separately: use broker, askAllBrokers or askLiveBrokers");
        };
    }

    private Route toLeader(TopicPartition partition) {
        Optional<TopicView> view = cluster.known(partition.topic());
        if (view.filter(v -> partition.partition() < v.partitions()).isEmpty()) {
            topic(partition.topic(), false);
        }
        return new Route.ToLeader(cluster, partition);
    }

    private <T> T repeat(String what, Deadline deadline, Supplier<T> operation) {
        Attempts attempts = new Attempts(what, deadline, backoff, timeouts);
        while (true) {
            try {
                return operation.get();
            } catch (RequestException e) {
                attempts.failed("several brokers", e);
                attempts.pause(1);
            }
        }
    }

    private <R extends Response> R retry(
            Request<R> request, Route route, Deadline deadline, Duration attempt, Function<Failure, Optional<R>> done) {
        return retry(() -> request, route, deadline, () -> attempt, done, UnaryOperator.identity());
    }

    private <R extends Response> R retry(
            Supplier<Request<R>> request,
            Route route,
            Deadline deadline,
            Supplier<Duration> attempt,
            Function<Failure, Optional<R>> done,
            UnaryOperator<R> ifRepeated) {
        Attempts attempts = new Attempts(request.get().getClass().getSimpleName(), deadline, backoff, timeouts);
        while (true) {
            String where = null;
            try {
                HostPort address = route.next();
                where = address.toString();
                R answer = cluster.connections().call(address, request.get(), attempts.next(attempt.get()));
                return attempts.uncertain() ? ifRepeated.apply(answer) : answer;
            } catch (RequestException e) {
                Optional<R> answer = attempts.uncertain() ? done.apply(e.failure()) : Optional.empty();
                if (answer.isPresent()) {
                    return answer.get();
                }
                if (e.code() == ErrorCode.UNSUPPORTED && route.hasAnother()) {
                    continue; // the next broker may run a newer version, or this address may be another program's port
                }
                attempts.failed(where, e);
                route.failed(e.failure());
                attempts.pause(route.choices());
            }
        }
    }

    private HostPort address(BrokerId id) {
        Metadata.Result known = metadata(new Metadata(List.of(), false, false));
        return address(known.broker(id)
                .orElseThrow(() -> new RequestException(
                        ErrorCode.UNKNOWN_BROKER,
                        "broker '" + id + "' does not exist; known brokers: "
                                + known.brokers().stream().map(BrokerInfo::id).toList())));
    }

    private HostPort address(BrokerInfo broker) {
        return broker.endpoint(cluster.endpoint())
                .orElseThrow(() -> new RequestException(
                        ErrorCode.UNAVAILABLE, "broker " + broker.id() + " has no address for " + cluster.endpoint()));
    }
}
