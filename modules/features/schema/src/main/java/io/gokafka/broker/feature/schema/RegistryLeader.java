package io.gokafka.broker.feature.schema;

import io.gokafka.api.BrokerId;
import io.gokafka.api.request.DeleteSchemaVersion;
import io.gokafka.api.request.DeleteSubject;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Request;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.Response;
import io.gokafka.broker.feature.schema.state.SchemasState;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.MetadataAccess;
import io.gokafka.broker.request.Kernel;
import io.gokafka.broker.state.Decision;
import io.gokafka.common.time.Deadline;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Runs a request on the registry's leader, which may be this broker or another. Waits and retries while there is no leader.
 *
 * <p>{@code __schemas} does not exist before the first change. Until then, the metadata leader confirms its absence and responds from an
 * empty registry, so reads and rejected changes create no topic.
 *
 * <p>Threading: thread-safe; blocks.
 */
final class RegistryLeader {
    static final String PURPOSE = "schemas";

    /** Shorter than the Java client's request timeout. */
    private static final Duration TIMEOUT = Duration.ofSeconds(8);

    /** An unreachable leader is awaited for little longer than it takes to elect another. */
    private static final Duration ATTEMPT_TIMEOUT = Duration.ofSeconds(7);

    private static final Duration PAUSE = Duration.ofMillis(50);

    /**
     * What the leader does.
     *
     * @param <R> the response type
     */
    interface Action<R> {
        R run(Registry registry) throws InterruptedException;
    }

    private final Kernel kernel;
    private final MetadataAccess metadata;

    RegistryLeader(Kernel kernel) {
        this.kernel = kernel;
        this.metadata = kernel.metadata();
    }

    /**
     * Runs a request on the leader.
     *
     * @param context the caller. A request from another broker is not forwarded again
     * @throws RequestException if the request is rejected, or no leader is found in time
     */
    <R extends Response> R apply(Request<R> request, RequestContext context, Action<R> action)
            throws InterruptedException {
        boolean mayPassOn = !kernel.leader().isBroker(context);
        Deadline deadline = Deadline.in(TIMEOUT);
        while (true) {
            try {
                return attempt(request, mayPassOn, action);
            } catch (RequestException e) {
                if (!mayPassOn || !isRetriable(request, e.code()) || deadline.passed()) {
                    throw e.code() == ErrorCode.NOT_LEADER ? noLeader() : e;
                }
            }
            Thread.sleep(PAUSE);
        }
    }

    private <R extends Response> R attempt(Request<R> request, boolean mayPassOn, Action<R> action)
            throws InterruptedException {
        Optional<ClusterImage.Topic> topic = metadata.image().topic(SchemasState.TOPIC);
        if (topic.isPresent() && !topic.get().isInternal()) {
            throw new RequestException(
                    ErrorCode.UNSUPPORTED,
                    "the schema registry needs the topic name '" + SchemasState.TOPIC
                            + "', but a client created a topic with that name under an older version; copy its records to another topic, then delete it");
        }
        BrokerId leader = (topic.isPresent() ? kernel.directory().leader(SchemasState.TOPIC, 0) : metadata.leader())
                .orElseThrow(RegistryLeader::noLeader);
        if (leader.equals(kernel.self())) {
            return action.run(
                    topic.isPresent()
                            ? RegistryPartition.in(kernel.hosted()).orElseThrow(RegistryLeader::noLeader)
                            : new Uncreated());
        }
        if (!mayPassOn) {
            throw noLeader();
        }
        return kernel.caller().ask(leader, request, ATTEMPT_TIMEOUT);
    }

    /** A second deletion would fail or hit another version. All other requests can be retried after an unknown outcome. */
    private static boolean isRetriable(Request<?> request, ErrorCode code) {
        return switch (code) {
            case NO_LEADER, NOT_LEADER, UNAVAILABLE -> true;
            case INDETERMINATE, TIMEOUT ->
                !(request instanceof DeleteSubject || request instanceof DeleteSchemaVersion);
            default -> false;
        };
    }

    private static RequestException noLeader() {
        return new RequestException(
                ErrorCode.NO_LEADER,
                "the schema registry currently has no leader and needs a majority of its brokers to elect one; try again");
    }

    /** The registry on the metadata leader, while the topic does not exist. */
    private final class Uncreated implements Registry {
        @Override
        public <T> T read(Function<SchemasState, T> query) throws InterruptedException {
            CompletableFuture<Boolean> confirmed = metadata.change(image -> {
                if (image.topic(SchemasState.TOPIC).isPresent()) {
                    throw noLeader();
                }
                return List.of();
            });
            var _ = RegistryPartition.await(confirmed, ErrorCode.TIMEOUT);
            return query.apply(new SchemasState());
        }

        @Override
        public <T> T decide(Function<SchemasState, Decision<T>> operation) throws InterruptedException {
            Decision<T> decision = read(operation);
            if (decision.records().isEmpty()) {
                return decision.answer();
            }
            kernel.topicCreation().ensureInternal(SchemasState.TOPIC, RequestContext.LOCAL);
            throw noLeader(); // the next attempt finds the topic's leader, which decides again
        }
    }
}
