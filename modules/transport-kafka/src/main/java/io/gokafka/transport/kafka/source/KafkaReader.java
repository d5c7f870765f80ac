package io.gokafka.transport.kafka.source;

import io.gokafka.api.HostPort;
import io.gokafka.api.TopicPartition;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.source.Fetched;
import io.gokafka.api.source.Outcome;
import io.gokafka.api.source.SourceException;
import io.gokafka.api.source.SourceReader;
import io.gokafka.common.time.Deadline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Keeps fetches in flight to the leaders of the requested partitions.
 *
 * <p>Threading: the thread in {@link #fetch} owns all state. Each request runs on a virtual thread, which posts its result to a queue.
 */
final class KafkaReader implements SourceReader {
    /** A second fetch means that a busy partition does not have to wait for the long poll of idle ones. */
    private static final int FETCHES_PER_LEADER = 2;

    private static final Duration MIN_WAIT = Duration.ofMillis(10);
    private static final Duration BETWEEN_LOOKUPS = Duration.ofMillis(100);

    /** A leader that has lost its controller keeps responding, but with no new records. */
    private static final Duration MAX_ROUTE_AGE = Duration.ofSeconds(10);

    private sealed interface Event {}

    private record LookedUp(Set<TopicPartition> partitions, Outcome<Layout> layout) implements Event {}

    private record Answered(HostPort leader, List<Wanted> wanted, Outcome<Map<TopicPartition, Fetched>> found)
            implements Event {}

    private record Closed() implements Event {}

    /** Positions that a leader has confirmed in its epoch. */
    private record Confirmed(Layout.Route route, List<Position> positions) {}

    private final Cluster cluster;
    private final Runnable onClose;
    private final BlockingQueue<Event> events = new LinkedBlockingQueue<>();
    private final Map<TopicPartition, Layout.Route> routes = new HashMap<>();
    private final Map<TopicPartition, Confirmed> confirmed = new HashMap<>();
    private final Map<TopicPartition, Long> servedInRound = new HashMap<>();
    private final Set<TopicPartition> underWay = new HashSet<>();
    private final Map<HostPort, Integer> fetchesUnderWay = new HashMap<>();
    private final Set<TopicPartition> recentlyWanted = new HashSet<>();
    private boolean isLookingUp;
    private Deadline nextLookup = Deadline.in(Duration.ZERO);
    private Deadline nextRefresh = Deadline.in(MAX_ROUTE_AGE);
    private long round;

    KafkaReader(Cluster cluster, Runnable onClose) {
        this.cluster = cluster;
        this.onClose = onClose;
    }

    @Override
    public Map<TopicPartition, Fetched> fetch(Map<TopicPartition, Position> positions, int maxBytes, Duration maxWait) {
        Deadline deadline = Deadline.in(maxWait.compareTo(MIN_WAIT) > 0 ? maxWait : MIN_WAIT);
        Map<TopicPartition, Fetched> result = new HashMap<>();
        recentlyWanted.addAll(positions.keySet());
        Event event = events.poll();
        while (true) {
            for (; event != null; event = events.poll()) {
                switch (event) {
                    case LookedUp done -> learn(done, positions, result);
                    case Answered done -> take(done, positions, result);
                    case Closed _ -> deadline = Deadline.in(Duration.ZERO);
                }
            }
            lookUp(positions, result);
            startFetches(positions, result, maxBytes, maxWait);
            if (!result.isEmpty()) {
                return result;
            }
            try {
                event = events.poll(deadline.remainingNanos(), TimeUnit.NANOSECONDS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            if (event == null) {
                return result;
            }
        }
    }

    private void lookUp(Map<TopicPartition, Position> positions, Map<TopicPartition, Fetched> result) {
        if (isLookingUp) {
            return;
        }
        Set<TopicPartition> partitions = new HashSet<>();
        if (nextRefresh.passed()) {
            nextRefresh = Deadline.in(MAX_ROUTE_AGE);
            forgetUnwanted();
            cluster.preferAnother();
            partitions.addAll(routes.keySet());
        }
        positions.keySet().stream()
                .filter(partition -> !routes.containsKey(partition) && !result.containsKey(partition))
                .forEach(partitions::add);
        if (!partitions.isEmpty()) {
            isLookingUp = true;
            Duration pause = nextLookup.remaining();
            start(() -> new LookedUp(partitions, attempt(() -> layoutAfter(pause, partitions))));
        }
    }

    private void forgetUnwanted() {
        routes.keySet().retainAll(recentlyWanted);
        confirmed.keySet().retainAll(recentlyWanted);
        servedInRound.keySet().retainAll(recentlyWanted);
        recentlyWanted.clear();
    }

    private Layout layoutAfter(Duration pause, Set<TopicPartition> partitions) {
        try {
            Thread.sleep(pause); // returns immediately if the pause is negative
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return cluster.anyLayout(partitions.stream().map(TopicPartition::topic).toList());
    }

    /** A partition keeps its existing route unless the new one is newer. Its next fetch will reveal a wrong route. */
    private void learn(LookedUp done, Map<TopicPartition, Position> positions, Map<TopicPartition, Fetched> result) {
        isLookingUp = false;
        nextLookup = Deadline.in(BETWEEN_LOOKUPS);
        boolean hasFailures = false;
        for (TopicPartition partition : done.partitions()) {
            try {
                routes.merge(
                        partition,
                        done.layout().value().route(partition),
                        (old, next) -> next.leaderEpoch() > old.leaderEpoch() ? next : old);
            } catch (SourceException e) {
                hasFailures = true;
                if (positions.containsKey(partition) && !routes.containsKey(partition)) {
                    result.putIfAbsent(partition, new Fetched.Failed(e));
                }
            }
        }
        if (hasFailures && done.layout() instanceof Outcome.Answered) {
            cluster.preferAnother();
        }
    }

    private void startFetches(
            Map<TopicPartition, Position> positions,
            Map<TopicPartition, Fetched> result,
            int maxBytes,
            Duration maxWait) {
        Map<HostPort, List<Wanted>> byLeader = new HashMap<>();
        Set<HostPort> leaders = new HashSet<>(fetchesUnderWay.keySet());
        positions.forEach((partition, position) -> {
            Layout.Route route = routes.get(partition);
            if (route != null) {
                leaders.add(route.leader());
                if (!underWay.contains(partition) && !result.containsKey(partition)) {
                    byLeader.computeIfAbsent(route.leader(), _ -> new ArrayList<>())
                            .add(wanted(partition, position, route));
                }
            }
        });
        byLeader.forEach((leader, wanted) -> {
            if (fetchesUnderWay.getOrDefault(leader, 0) < FETCHES_PER_LEADER) {
                int share = Math.max(1, maxBytes / leaders.size() / FETCHES_PER_LEADER);
                // The leader fills its response in this order.
                wanted.sort(Comparator.comparingLong(one -> servedInRound.getOrDefault(one.partition(), 0L)));
                wanted.forEach(one -> underWay.add(one.partition()));
                fetchesUnderWay.merge(leader, 1, Integer::sum);
                start(() -> new Answered(
                        leader, wanted, attempt(() -> LeaderFetch.run(cluster, leader, wanted, share, maxWait))));
            }
        });
    }

    private Wanted wanted(TopicPartition partition, Position position, Layout.Route route) {
        Confirmed known = confirmed.get(partition);
        return new Wanted(
                partition,
                position,
                route,
                known != null
                        && known.route().equals(route)
                        && known.positions().contains(position));
    }

    private void take(Answered done, Map<TopicPartition, Position> positions, Map<TopicPartition, Fetched> result) {
        fetchesUnderWay.computeIfPresent(done.leader(), (_, count) -> count == 1 ? null : count - 1);
        round++;
        boolean hasNoAnswer = false;
        for (Wanted one : done.wanted()) {
            underWay.remove(one.partition());
            Fetched found = switch (done.found()) {
                case Outcome.Answered<Map<TopicPartition, Fetched>>(var all) -> all.get(one.partition());
                case Outcome.Failed<Map<TopicPartition, Fetched>>(var failure) -> new Fetched.Failed(failure);
            };
            if (found != null) {
                note(one, found);
                hasNoAnswer |= found instanceof Fetched.Failed(SourceException.NoAnswer _);
                if (one.position().equals(positions.get(one.partition()))) {
                    result.put(one.partition(), found);
                }
            }
        }
        if (hasNoAnswer) {
            cluster.preferAnother();
        }
    }

    private void note(Wanted one, Fetched found) {
        if (!(found instanceof Fetched.Batches read)) {
            routes.remove(one.partition(), one.route());
            confirmed.remove(one.partition());
        } else if (read.batches().isEmpty()) {
            confirmed.put(one.partition(), new Confirmed(one.route(), List.of(one.position())));
        } else {
            RecordBatch last = read.batches().getLast();
            Position after = new Position(one.position().topicId(), last.nextOffset(), last.leaderEpoch());
            confirmed.put(one.partition(), new Confirmed(one.route(), List.of(one.position(), after)));
            servedInRound.put(one.partition(), round);
        }
    }

    private void start(Supplier<Event> request) {
        Thread.ofVirtual().name("source-fetch").start(() -> events.add(request.get()));
    }

    /** Every request must end with an event, or its partitions would never be fetched again. */
    private static <T> Outcome<T> attempt(Supplier<T> request) {
        try {
            return Outcomes.of(request);
        } catch (RuntimeException | OutOfMemoryError e) {
            return new Outcome.Failed<>(new SourceException.NoAnswer("cannot read from the source: " + e));
        }
    }

    @Override
    public void close() {
        cluster.connections().close();
        onClose.run();
        events.add(new Closed());
    }
}
