package io.gokafka.broker.transfer;

import io.gokafka.api.BrokerId;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.FindCoordinator;
import io.gokafka.api.request.Request;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.Response;
import io.gokafka.api.security.Right;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.ClusterRecord;
import io.gokafka.broker.request.KernelServices;
import io.gokafka.broker.security.access.Asker;
import io.gokafka.broker.security.access.Changes;
import io.gokafka.broker.security.audit.ChangeKind;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.stream.Gatherers;

/** Blocking calls into this cluster. They fail with {@link RequestException}. Safe for use by several threads. */
public record ClusterCalls(KernelServices kernel) {
    private static final Duration ANSWER = Duration.ofSeconds(5);
    private static final Duration COMMIT = Duration.ofSeconds(30);
    private static final int AT_ONCE = 32;

    /** Something that waits. */
    public interface Action<T> {
        /** Handles one item. */
        void run(T item) throws InterruptedException;
    }

    /** The metadata as this broker knows it. */
    public ClusterImage image() {
        return kernel.metadata().image();
    }

    /** Whether this broker leads the metadata, and its image is current. */
    public boolean leads() {
        return kernel.metadata().isLeader() && kernel.metadata().isOfThisLife();
    }

    /** The latest term of the metadata that this broker knows. */
    public long term() {
        return kernel.metadata().replica().role().term();
    }

    /** Changes the metadata. For the metadata's leader. */
    public void change(Function<ClusterImage, List<ClusterRecord>> decision) throws InterruptedException {
        var _ = committed(kernel.metadata().change(decision));
    }

    /** Asks this broker, without a check of rights. */
    public <R extends Response> R askHere(Request<R> request) throws InterruptedException {
        return await(kernel.router().submit(request, RequestContext.LOCAL), COMMIT);
    }

    /** Asks a broker, and waits for five seconds at most. */
    public <R extends Response> R ask(BrokerId broker, Request<R> request) throws InterruptedException {
        return ask(broker, request, ANSWER);
    }

    /** Asks a broker, which may be this one. */
    public <R extends Response> R ask(BrokerId broker, Request<R> request, Duration atMost)
            throws InterruptedException {
        return broker.equals(kernel.self())
                ? await(kernel.router().submit(request, RequestContext.LOCAL), atMost)
                : kernel.peers().ask(broker, request, atMost);
    }

    /** Asks the coordinator of a group. The first such call creates the topic of the groups. */
    public <R extends Response> R askCoordinator(String group, Request<R> request) throws InterruptedException {
        return ask(askHere(new FindCoordinator(group)).coordinator().id(), request);
    }

    /** A client, for the checks of its rights. */
    public Asker asker(RequestContext client, Class<?> request) {
        return new Asker(client, request.getSimpleName(), kernel.security().authorizer(), kernel.router());
    }

    /** Writes a change that an importer has made into the audit log. */
    public void audit(String importer, Right right, Request<?> change) {
        asker(new RequestContext(importer, "local"), change.getClass())
                .record(right, Changes.of(change), ChangeKind.ADMIN);
    }

    /** Runs an action for each item, some side by side, and waits for all. The action handles its own failures. */
    public static <T> void forEach(Collection<T> items, Action<T> action) throws InterruptedException {
        for (List<T> some :
                items.stream().gather(Gatherers.windowFixed(AT_ONCE)).toList()) {
            List<Thread> threads = some.stream()
                    .map(item -> Thread.startVirtualThread(() -> run(action, item)))
                    .toList();
            try {
                for (Thread thread : threads) {
                    thread.join();
                }
            } finally {
                threads.forEach(Thread::interrupt);
            }
        }
    }

    private static <T> void run(Action<T> action, T item) {
        try {
            action.run(item);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Waits for a change of replicated state. */
    public static <T> T committed(CompletableFuture<T> change) throws InterruptedException {
        return await(change, COMMIT);
    }

    private static <T> T await(CompletableFuture<T> answer, Duration atMost) throws InterruptedException {
        try {
            return answer.get(atMost.toNanos(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RequestException refused
                    ? refused
                    : new RequestException(ErrorCode.INTERNAL, String.valueOf(e.getCause()));
        } catch (TimeoutException e) {
            answer.cancel(false);
            throw new RequestException(ErrorCode.TIMEOUT, "no answer came within " + atMost.toSeconds() + " s");
        }
    }
}
