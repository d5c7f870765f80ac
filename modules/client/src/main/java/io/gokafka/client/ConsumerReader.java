package io.gokafka.client;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Failure;
import io.gokafka.api.request.RequestException;
import io.gokafka.client.cluster.Backoff;
import io.gokafka.client.cluster.Blocking;
import io.gokafka.client.cluster.Caller;
import io.gokafka.client.cluster.Cluster;
import io.gokafka.client.cluster.Outcomes;
import io.gokafka.common.time.Deadline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Reads a set of partitions, keeping each one's state and handling the events from background threads.
 *
 * <p>Confined to the consumer's thread, except for {@link #wakeup} and {@link #nudge}.
 */
final class ConsumerReader {
    private final ConsumerConfig config;
    private final Duration timeout;
    private final Cluster cluster;
    private final Backoff backoff;
    private final Map<TopicPartition, PartitionState> states = new LinkedHashMap<>();
    private final BlockingQueue<ConsumerEvent> events = new LinkedBlockingQueue<>();
    private final Map<TopicPartition, PendingFailure> pendingFailures = new LinkedHashMap<>();

    /** The partitions of re-created topics. The group revokes them once, and drops the offsets committed until then. */
    private final Map<TopicPartition, PartitionState> recreated = new HashMap<>();

    private final AtomicBoolean woken = new AtomicBoolean();
    private final AtomicBoolean nudged = new AtomicBoolean();
    private final Fetcher fetcher;
    private final PositionFinder positioner;
    private boolean hasLost;

    /** A failure to report, unless the application seeks elsewhere first. */
    private record PendingFailure(PartitionState state, int generation, RuntimeException why) {}

    ConsumerReader(ConsumerConfig config, ClientConfig client, Cluster cluster, Caller caller, Backoff backoff) {
        this.config = config;
        this.timeout = client.operationTimeout();
        this.cluster = cluster;
        this.backoff = backoff;
        this.fetcher = new Fetcher(config, client, cluster, events::add);
        this.positioner = new PositionFinder(config, caller, events::add);
    }

    Set<TopicPartition> partitions() {
        return states.keySet();
    }

    /** Starts reading partitions, from their committed offsets if they have any. Those already being read are unaffected. */
    void add(Collection<TopicPartition> partitions) {
        partitions.forEach(p -> states.computeIfAbsent(p, this::newState));
    }

    private PartitionState newState(TopicPartition partition) {
        PartitionState before = recreated.remove(partition);
        return before == null
                ? new PartitionState(partition, new StartRule.Committed())
                : before.resumed(config.autoCommit());
    }

    /** Stops reading all other partitions. */
    void keepOnly(Collection<TopicPartition> partitions) {
        Set<TopicPartition> kept = Set.copyOf(partitions);
        hasLost |= states.values().stream()
                .anyMatch(state -> state.hasUnsettledRecords() && !kept.contains(state.partition()));
        states.keySet().retainAll(kept);
    }

    /** Whether partitions were revoked while the application had unsettled records from them. */
    boolean hasLost() {
        return hasLost;
    }

    /** Marks the records before these offsets as never needed again. */
    void settle(Map<TopicPartition, Long> offsets) {
        hasLost = false;
        offsets.forEach((partition, offset) -> {
            PartitionState state = states.get(partition);
            if (state != null) {
                state.settle(offset);
            }
        });
    }

    /** Rewinds, so that the application receives the unsettled records again. */
    void rewind() {
        hasLost = false;
        states.values().forEach(PartitionState::rewind);
    }

    /** Resumes from the group's committed offsets, for when it is unknown what is settled. */
    void resume() {
        hasLost = false;
        states.values().stream()
                .filter(PartitionState::isUnsettled)
                .forEach(state -> state.seek(new StartRule.Resume(state.settled())));
    }

    void seek(TopicPartition partition, long offset) {
        state(partition).seek(offset);
    }

    void seek(TopicPartition partition, StartRule rule) {
        state(partition).seek(rule);
    }

    /** The state of each partition. */
    Collection<PartitionState> states() {
        return states.values();
    }

    OptionalLong position(TopicPartition partition) {
        return state(partition).position();
    }

    /** The positions that are known. */
    Map<TopicPartition, Long> positions() {
        Map<TopicPartition, Long> positions = new HashMap<>();
        states.values().forEach(s -> s.position().ifPresent(offset -> positions.put(s.partition(), offset)));
        return positions;
    }

    /** Takes as many prefetched records as a poll may return, and prefetches more. */
    List<ConsumerRecord> take() {
        handleAll();
        List<ConsumerRecord> records = new ArrayList<>();
        Optional<PartitionState> last = Optional.empty();
        for (PartitionState state : states.values()) {
            int before = records.size();
            state.drain(records, config.maxPollRecords());
            last = records.size() > before ? Optional.of(state) : last;
        }
        last.ifPresent(this::moveToEnd);
        ask();
        return records;
    }

    /** Throws any pending failure, once. */
    void throwFailure() {
        states.values().forEach(this::noteLongFailure);
        PendingFailure first = null;
        for (Iterator<PendingFailure> each = pendingFailures.values().iterator(); each.hasNext() && first == null; ) {
            PendingFailure next = each.next();
            each.remove();
            first = isCurrent(next.state(), next.generation()) ? next : null;
        }
        if (first != null) {
            throw first.why();
        }
    }

    private void report(PartitionState state, RuntimeException why) {
        pendingFailures.put(state.partition(), new PendingFailure(state, state.generation(), why));
    }

    /** Waits for an event or a retry, and handles it. */
    void await(long nanos) {
        // A backoff can end after ask() has skipped its partition, and no event would then end the wait.
        long beforeAsking = System.nanoTime();
        ask();
        long wait = nanos;
        for (PartitionState state : states.values()) {
            long untilRetry = state.nanosUntilRetry(beforeAsking);
            if (untilRetry > 0) {
                wait = Math.min(wait, untilRetry);
            }
        }
        try {
            ConsumerEvent event = events.poll(Math.max(0, wait), TimeUnit.NANOSECONDS);
            if (event != null) {
                handle(event);
            }
        } catch (InterruptedException e) {
            throw Blocking.interrupted("records");
        }
    }

    void nudge() {
        if (nudged.compareAndSet(false, true)) {
            events.add(new ConsumerEvent.Nudge());
        }
    }

    void wakeup() {
        woken.set(true);
        nudge();
    }

    /** Returns and clears the wake-up flag. */
    boolean isWoken() {
        return woken.compareAndSet(true, false);
    }

    private void ask() {
        positioner.position(states.values());
        fetcher.fetch(states.values(), this::leaderless);
    }

    private void leaderless(PartitionState state) {
        Failure why = Failure.of(ErrorCode.NO_LEADER, state.partition() + " currently has no leader");
        state.failed(why.toException(), backoff, false);
        cluster.refreshInBackground();
    }

    private void handleAll() {
        ConsumerEvent event = events.poll();
        while (event != null) {
            handle(event);
            event = events.poll();
        }
    }

    private void handle(ConsumerEvent event) {
        switch (event) {
            case ConsumerEvent.Nudge() -> nudged.set(false); // the waiting caller rechecks its state
            case ConsumerEvent.Fetched fetched -> {
                fetcher.ended(fetched);
                fetched.parts().forEach(this::handle);
            }
            case ConsumerEvent.Positioned(PartitionState state, int generation, long offset) -> {
                if (isCurrent(state, generation)) {
                    state.positioned(offset);
                }
            }
            case ConsumerEvent.Undecided(PartitionState state, int generation) -> {
                if (isCurrent(state, generation)) {
                    state.stillUnknown();
                }
            }
            case ConsumerEvent.NotPositioned(PartitionState state, int generation, RuntimeException why) -> {
                if (isCurrent(state, generation)) {
                    state.failed(why, backoff, false);
                    report(state, why); // it was already retried for the operation timeout
                }
            }
        }
    }

    private void handle(ConsumerEvent.Part part) {
        if (!isCurrent(part.wanted().state(), part.wanted().generation())) {
            return;
        }
        switch (part) {
            case ConsumerEvent.Part.Records(
                    ConsumerEvent.Wanted wanted,
                    FetchedChunk chunk,
                    Optional<UUID> topicId) -> {
                topicId.ifPresent(
                        id -> positioner.noteRead(wanted.state().partition().topic(), id));
                if (topicId.filter(wanted.state()::isRecreatedTopic).isPresent()) {
                    config.group().ifPresent(_ -> recreated.put(wanted.state().partition(), wanted.state()));
                    wanted.state().seek(new StartRule.Earliest()); // every record in the new topic is unread
                    return;
                }
                wanted.state().add(chunk);
                if (isAnyReplica() && chunk.nextOffset() <= wanted.offset()) {
                    wanted.state().tryNextReplica();
                }
            }
            case ConsumerEvent.Part.Failed(ConsumerEvent.Wanted wanted, Failure why) -> failed(wanted, why);
        }
    }

    private void failed(ConsumerEvent.Wanted wanted, Failure why) {
        PartitionState state = wanted.state();
        boolean isHinted = why.leader().isPresent() && !isAnyReplica();
        state.failed(why.toException(), backoff, isHinted || isAnyReplica()); // another replica may work
        if (why.code() == ErrorCode.OFFSET_OUT_OF_RANGE) {
            state.recheck();
        } else if (isAnyReplica() && why.code() == ErrorCode.UNKNOWN_PARTITION) {
            cluster.refreshInBackground(); // a follower may not have it yet; if no replica does, that is reported
            // after the timeout
        } else if (!why.code().isRetriable()) {
            report(state, why.toException());
        } else if (Outcomes.needsRerouting(why.code())) {
            wanted.leader().ifPresent(asked -> cluster.failed(state.partition(), asked, why));
            if (!isHinted) {
                cluster.refreshInBackground();
            }
        }
    }

    private boolean isAnyReplica() {
        return config.readFrom() == ReadFrom.ANY_REPLICA;
    }

    private void noteLongFailure(PartitionState state) {
        state.takeFailure(Deadline.nanosOf(timeout)).ifPresent(last -> {
            String code = last instanceof RequestException e ? e.code() + ": " : "";
            String what = state.partition() + " could not be read for " + timeout.toMillis() + " ms: ";
            report(state, new OperationTimeoutException(what + code + last.getMessage(), last));
        });
    }

    private boolean isCurrent(PartitionState state, int generation) {
        return states.get(state.partition()) == state && state.generation() == generation;
    }

    /** Moves a partition to the back of the order, so that none is starved. */
    private void moveToEnd(PartitionState state) {
        states.remove(state.partition());
        states.put(state.partition(), state);
    }

    private PartitionState state(TopicPartition partition) {
        PartitionState state = states.get(partition);
        if (state == null) {
            throw new IllegalStateException(partition + " is not assigned; assigned partitions: " + states.keySet());
        }
        return state;
    }
}
