package io.gokafka.transport.kafka.log;

import io.gokafka.api.request.Failure;
import io.gokafka.api.request.Fetch;
import io.gokafka.api.request.Isolation;
import io.gokafka.api.request.Requests;
import io.gokafka.api.security.Operation;
import io.gokafka.api.security.Right;
import io.gokafka.api.transport.TopicDirectory;
import io.gokafka.common.thread.CallerRuns;
import io.gokafka.transport.kafka.api.Call;
import io.gokafka.transport.kafka.api.KafkaErrors;
import io.gokafka.transport.kafka.api.ParkedFetch;
import io.gokafka.transport.kafka.api.SliceRecords;
import io.gokafka.transport.kafka.api.Uuids;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * One in-flight Fetch request: resolves topic IDs to names, has the broker read, and builds the response from the result.
 *
 * <p>Whoever completes or cancels the response determines who owns the slices. If nobody takes the response, they are closed here.
 */
final class FetchCall {
    private static final short LEADER_SINCE = 12;
    private static final short ENDPOINTS_SINCE = 16;

    private final FetchRequestData request;
    private final Call call;
    private final FetchContext.Readable context;
    private final TopicDirectory topics;
    private final Requests requests;
    private final int limit;
    private final RackReads racks = new RackReads();
    private final ParkedFetch<FetchResponseData> answer = new ParkedFetch<>();
    /** Set by whichever responds: this call once it has read, or its replacement if the wait is cut short. */
    private final AtomicBoolean isClaimed = new AtomicBoolean();
    /** Completes when the read or wait is no longer needed. */
    private final CompletableFuture<Boolean> abandoned = new CompletableFuture<>();

    private final Map<FetchWanted, Fetched> refused = new HashMap<>();
    private final SequencedMap<FetchWanted, String> named = new LinkedHashMap<>();

    private List<FetchWanted> toRead = List.of();
    private boolean isCutShort;

    /**
     * @param limit the maximum response size in bytes, regardless of what the client requests
     */
    FetchCall(
            FetchRequestData request,
            Call call,
            FetchContext.Readable context,
            TopicDirectory topics,
            Requests requests,
            int limit) {
        this.request = request;
        this.call = call;
        this.context = context;
        this.topics = topics;
        this.requests = requests;
        this.limit = limit;
        answer.onHurry(this::readNow);
        var _ = answer.whenComplete((_, _) -> {
            if (answer.isCancelled()) {
                abandoned.complete(true);
            }
        });
    }

    /** Abandons the wait, and responds using a second call that does not wait. */
    private void readNow() {
        if (!isClaimed.compareAndSet(false, true)) {
            return;
        }
        abandoned.complete(true);
        FetchCall now = new FetchCall(request, call, context, topics, requests, limit);
        now.isCutShort = true;
        var _ = now.answer.whenComplete((response, fault) -> {
            if (fault == null) {
                complete(response);
            } else {
                answer.completeExceptionally(fault);
            }
        });
        try {
            now.submit(context.wanted(), 0);
        } catch (RuntimeException | Error e) { // the connection is waiting for a result
            answer.completeExceptionally(e);
        }
    }

    /** Asks the broker to wait on all partitions and read them. */
    CompletableFuture<FetchResponseData> readAll() {
        submit(context.wanted(), request.maxWaitMs());
        return answer;
    }

    /** Waits on the session's watch, then reads the partitions that have changed. */
    CompletableFuture<FetchResponseData> readChanges(FetchContext.Incremental next) {
        Optional<SessionWatch> watch = next.session().takeWatch(topics);
        Optional<List<Fetch.Partition>> changes = watch.flatMap(taken -> taken.takeChanges(this::readableName));
        if (changes.isEmpty()) {
            watch.ifPresent(SessionWatch::close);
            return readAll();
        }
        Fetch fetch =
                fetch(changes.get(), request.maxWaitMs(), !request.rackId().isEmpty());
        call.responder().execute(() -> CallerRuns.during(() -> awaitAndRead(next, watch.get(), fetch)));
        return answer;
    }

    private void awaitAndRead(FetchContext.Incremental next, SessionWatch watch, Fetch fetch) {
        boolean isLent = true;
        try {
            List<FetchKey> changed = watch.await(fetch, abandoned);
            isLent = false;
            next.session().giveBack(watch, next.epoch());
            submit(next.session().toRead(changed), 0);
        } catch (InterruptedException | RuntimeException | Error e) { // the connection is waiting for a result
            if (isLent) {
                watch.close();
            }
            fail(e);
        }
    }

    private void submit(List<FetchWanted> partitions, int maxWaitMillis) {
        toRead = partitions;
        partitions.forEach(this::resolve);
        if (named.isEmpty()) {
            read(new Fetch.Result(List.of()), null);
            return;
        }
        List<Fetch.Partition> known = new ArrayList<>();
        named.forEach((wanted, name) -> known.add(wanted.of(name)));
        // Report unreadable partitions to the client immediately.
        int wait = refused.isEmpty() && !racks.redirects() ? maxWaitMillis : 0;
        CompletableFuture<Fetch.Result> reading =
                requests.submit(fetch(known, wait, racks.readsFollower()), call.context());
        onCancel(() -> reading.cancel(true));
        var _ = reading.whenComplete(this::read);
    }

    private void onCancel(Runnable action) {
        var _ = abandoned.thenRun(action);
    }

    private void fail(Throwable fault) {
        if (!abandoned.isDone()) {
            answer.completeExceptionally(fault);
        }
    }

    private Optional<String> topicName(FetchKey key) {
        return byIds()
                ? topics.find(Uuids.of(key.topicId())).map(TopicDirectory.Topic::name)
                : Optional.of(key.topic());
    }

    private Optional<String> readableName(FetchKey key) {
        return topicName(key)
                .filter(name -> call.rights().has(call.context(), Right.topic(Operation.READ, name)))
                .filter(name -> request.rackId().isEmpty()
                        || !RackReads.redirects(topics.advise(name, key.partition(), request.rackId())));
    }

    private void resolve(FetchWanted wanted) {
        FetchKey key = wanted.key();
        boolean knowsTopics = requests.isOpen(); // false while the broker is starting
        Optional<String> name = topicName(key);
        if (name.isEmpty()) {
            Errors error = knowsTopics ? Errors.UNKNOWN_TOPIC_ID : Errors.NOT_LEADER_OR_FOLLOWER;
            refused.put(wanted, FetchAnswer.refused(wanted, error));
        } else if (wanted.offset() < 0) {
            refused.put(wanted, FetchAnswer.refused(wanted, Errors.OFFSET_OUT_OF_RANGE));
        } else {
            named.put(wanted, name.get());
            if (!request.rackId().isEmpty()) {
                racks.note(wanted, topics.advise(name.get(), key.partition(), request.rackId()), call);
            }
        }
    }

    private boolean byIds() {
        return call.version() >= FetchKey.IDS_SINCE;
    }

    private Fetch fetch(List<Fetch.Partition> partitions, int maxWaitMillis, boolean anyReplica) {
        int maxBytes = Math.clamp(request.maxBytes(), 0, limit);
        int minBytes = Math.clamp(request.minBytes(), 0, maxBytes);
        Duration wait = Duration.ofMillis(Math.max(0, maxWaitMillis));
        return new Fetch(partitions, minBytes, maxBytes, wait, anyReplica, isolation());
    }

    private Isolation isolation() {
        return Isolations.of(request.isolationLevel(), request);
    }

    private void read(Fetch.@Nullable Result result, @Nullable Throwable fault) {
        if (answer.isDone() || !isClaimed.compareAndSet(false, true)) {
            close(result);
            return;
        }
        if (result == null) {
            Failure failure = KafkaErrors.failure(fault == null ? new IllegalStateException("no result") : fault);
            Errors error = LogErrors.ofFetch(failure.code(), call.version());
            named.sequencedKeySet().forEach(wanted -> refused.put(wanted, FetchAnswer.refused(wanted, error)));
            finish(List.of());
            return;
        }
        try {
            finish(result.partitions());
        } catch (RuntimeException e) {
            result.close();
            answer.completeExceptionally(e);
        }
    }

    private static void close(Fetch.@Nullable Result result) {
        if (result != null) {
            result.close();
        }
    }

    /**
     * @param results in the same order as {@code named}; empty if nothing was read
     */
    private void finish(List<Fetch.PartitionResult> results) {
        List<Fetched> all = new ArrayList<>(toRead.size());
        Iterator<Fetch.PartitionResult> read = results.iterator();
        for (FetchWanted wanted : toRead) {
            Fetched refusal = refused.get(wanted);
            if (refusal != null) {
                all.add(refusal);
            } else if (read.hasNext()) {
                all.add(fetched(wanted, nameOf(wanted), read.next()));
            } else {
                all.add(FetchAnswer.refused(wanted, Errors.UNKNOWN_SERVER_ERROR));
            }
        }
        FetchContext.Selection selection = context.select(all);
        if (selection.error() != Errors.NONE) { // otherwise all records are sent, then closed
            all.forEach(fetched -> SliceRecords.close(fetched.data().records()));
        }
        respond(selection);
    }

    private Fetched fetched(FetchWanted wanted, String name, Fetch.PartitionResult result) {
        if (result.failure().isPresent()) {
            result.records().close();
            return FetchAnswer.refused(
                    wanted, LogErrors.ofFetch(result.failure().get().code(), call.version()));
        }
        if (byIds() && isAnother(Uuids.of(wanted.key().topicId()), name)) {
            result.records().close();
            return FetchAnswer.refused(wanted, Errors.UNKNOWN_TOPIC_ID);
        }
        return racks.apply(FetchAnswer.read(wanted, result, isolation()));
    }

    /** Whether the topic was deleted, and possibly recreated, while the broker was reading it by name. */
    private boolean isAnother(UUID id, String name) {
        return topics.find(id).filter(topic -> topic.name().equals(name)).isEmpty();
    }

    private void respond(FetchContext.Selection selection) {
        FetchResponseData response = FetchAnswer.of(selection);
        List<Fetched> elsewhere = new ArrayList<>();
        for (Fetched fetched : selection.answered()) {
            if (isElsewhere(fetched) && named.containsKey(fetched.wanted())) {
                elsewhere.add(fetched);
            }
        }
        if (elsewhere.isEmpty() || call.version() < LEADER_SINCE) {
            completeAtPace(response);
            return;
        }
        Set<String> names =
                elsewhere.stream().map(fetched -> nameOf(fetched.wanted())).collect(Collectors.toSet());
        var _ = LeaderHints.of(names, requests, topics, call).whenComplete((hints, _) -> {
            if (hints != null) {
                point(response, elsewhere, hints);
            }
            completeAtPace(response);
        });
    }

    private static boolean isElsewhere(Fetched fetched) {
        short error = fetched.data().errorCode();
        return error == Errors.NOT_LEADER_OR_FOLLOWER.code() || error == Errors.FENCED_LEADER_EPOCH.code();
    }

    private void point(FetchResponseData response, List<Fetched> elsewhere, LeaderHints hints) {
        for (Fetched fetched : elsewhere) {
            hints.leader(nameOf(fetched.wanted()), fetched.wanted().key().partition())
                    .ifPresent(leader -> FetchAnswer.point(fetched.data(), leader));
        }
        if (call.version() >= ENDPOINTS_SINCE) {
            hints.nodes().forEach(node -> response.nodeEndpoints().add(FetchAnswer.endpoint(node)));
        }
    }

    private String nameOf(FetchWanted wanted) {
        return named.getOrDefault(wanted, "");
    }

    /** A response that was cut short is not delayed: it has already waited, and another request is queued behind it. */
    private void completeAtPace(FetchResponseData response) {
        int delay = isCutShort ? 0 : call.history().fetches().delayMillis(hasFailed(response), request.maxWaitMs());
        if (delay == 0) {
            complete(response);
        } else {
            CompletableFuture<Boolean> due = new CompletableFuture<>();
            answer.onHurry(() -> due.complete(true));
            var _ = due.completeOnTimeout(true, delay, TimeUnit.MILLISECONDS).thenRun(() -> complete(response));
        }
    }

    private static boolean hasFailed(FetchResponseData response) {
        boolean hasErrors = false;
        for (var topic : response.responses()) {
            for (var partition : topic.partitions()) {
                if (partition.records() != null && partition.records().sizeInBytes() > 0) {
                    return false;
                }
                hasErrors |= partition.errorCode() != Errors.NONE.code();
            }
        }
        return hasErrors;
    }

    private void complete(FetchResponseData response) {
        if (!answer.complete(response)) {
            SliceRecords.closeAll(response);
        }
    }
}
