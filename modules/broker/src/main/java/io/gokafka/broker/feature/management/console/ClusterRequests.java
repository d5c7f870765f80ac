package io.gokafka.broker.feature.management.console;

import io.gokafka.api.BrokerId;
import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.Destination;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.FindCoordinator;
import io.gokafka.api.request.FindTransactionCoordinator;
import io.gokafka.api.request.Request;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.Requests;
import io.gokafka.api.request.Response;
import io.gokafka.broker.peer.Peers;
import io.gokafka.broker.request.ClusterDirectory;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * The whole cluster as one broker: a request goes to its {@linkplain Request#destination() destination}. Other brokers take the
 * request as this broker's own, so rights must be checked before. {@link #submit} blocks until the answer is there.
 */
public record ClusterRequests(BrokerId self, Requests local, ClusterDirectory cluster, Peers peers)
        implements Requests {
    private static final Duration PATIENCE = Duration.ofSeconds(2);
    private static final Duration ANSWER = Duration.ofSeconds(30);
    private static final Duration PAUSE = Duration.ofMillis(100);

    /** After these, nothing was done. */
    private static final Set<ErrorCode> WORTH_ANOTHER_TRY =
            EnumSet.of(ErrorCode.NOT_LEADER, ErrorCode.NO_LEADER, ErrorCode.NOT_COORDINATOR, ErrorCode.UNAVAILABLE);

    @Override
    public <R extends Response> CompletableFuture<R> submit(Request<R> request, RequestContext context) {
        try {
            return CompletableFuture.completedFuture(untilAnswered(request, context));
        } catch (RequestException e) {
            return CompletableFuture.failedFuture(e);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return CompletableFuture.failedFuture(
                    new RequestException(ErrorCode.UNAVAILABLE, "the broker is shutting down"));
        }
    }

    private <R extends Response> R untilAnswered(Request<R> request, RequestContext context)
            throws InterruptedException {
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        while (true) {
            try {
                BrokerId target = target(request, context);
                return target.equals(self) ? await(local.submit(request, context)) : peers.ask(target, request, ANSWER);
            } catch (RequestException e) {
                if (!WORTH_ANOTHER_TRY.contains(e.code()) || System.nanoTime() - deadline > 0) {
                    throw e;
                }
            }
            Thread.sleep(PAUSE);
        }
    }

    private BrokerId target(Request<?> request, RequestContext context) {
        return switch (request.destination()) {
            case Destination.AnyBroker(), Destination.ChosenBroker() -> self;
            case Destination.NamedBroker(BrokerId id) -> id;
            case Destination.PartitionLeader(TopicPartition partition) -> leader(partition);
            case Destination.GroupCoordinator(String group) ->
                await(local.submit(new FindCoordinator(group), context))
                        .coordinator()
                        .id();
            case Destination.TransactionCoordinator(String id) ->
                await(local.submit(new FindTransactionCoordinator(id), context))
                        .coordinator()
                        .id();
        };
    }

    /** Without a leader, this broker is asked, and says why. */
    private BrokerId leader(TopicPartition partition) {
        return cluster.leader(partition.topic(), partition.partition()).orElse(self);
    }

    /** The answer; throws the {@link RequestException} that it has failed with. */
    static <R> R await(CompletableFuture<R> answer) {
        try {
            return answer.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RequestException refused ? refused : e;
        }
    }

    @Override
    public boolean isOpen() {
        return local.isOpen();
    }
}
