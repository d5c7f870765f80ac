package io.gokafka.broker.feature.transaction;

import io.gokafka.api.BrokerId;
import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.WriteMarkers.Marker;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;

/**
 * Sends transaction markers, retrying until each partition has written its own. Markers that queue up for a broker are batched into the
 * next request.
 *
 * <p>Threading: thread-safe; {@link #send} does not block.
 */
public final class MarkerSender {
    private static final System.Logger LOG = System.getLogger(MarkerSender.class.getName());

    /** The maximum number of in-flight requests per broker. Further markers wait and are batched. */
    private static final int MAX_REQUESTS = 4;

    private static final int MAX_MARKERS = 2_000;
    private static final long FIRST_PAUSE_MILLIS = 10;
    private static final long MAX_PAUSE_MILLIS = 200;

    /** After this many attempts, which take at least half a minute, a warning is logged and the backoff increases. */
    private static final int LATE = 160;

    private static final long LATE_PAUSE_MILLIS = 1_000;

    /** Delivers markers to the partitions' leaders. */
    public interface Carrier {
        /** A partition's leader, as far as this broker knows. */
        Optional<BrokerId> leader(TopicPartition partition);

        /**
         * Asks a broker to write markers. May block.
         *
         * @return a future for each marker, in order, which fails unless the marker is known to be written
         */
        List<CompletableFuture<Void>> write(BrokerId broker, List<Marker> markers) throws InterruptedException;
    }

    /** The markers for one broker. Retries get their own lane, because a request only completes with its last marker. */
    private record Lane(BrokerId broker, boolean isRetry) {}

    private final Carrier carrier;
    private final Map<Lane, Queue> queues = new ConcurrentHashMap<>();
    private final Set<TopicPartition> retrying = ConcurrentHashMap.newKeySet();

    /** A partition's failed markers are retried together, since there may be one from each of thousands of producers. */
    private final Map<TopicPartition, List<Order>> pausing = new ConcurrentHashMap<>();

    public MarkerSender(Carrier carrier) {
        this.carrier = carrier;
    }

    /**
     * Sends a marker.
     *
     * @param isWanted whether it still needs to be sent; checked before each attempt
     * @param isGone whether the partition's topic was deleted
     * @return a future that completes once the partition has written it or is gone, and never if it is no longer wanted
     */
    CompletableFuture<Void> send(Marker marker, BooleanSupplier isWanted, BooleanSupplier isGone) {
        Order order = new Order(marker, isWanted, isGone, new CompletableFuture<>(), 0);
        dispatch(order);
        return order.taken;
    }

    private record Order(
            Marker marker, BooleanSupplier isWanted, BooleanSupplier isGone, CompletableFuture<Void> taken, int tries) {
        Order later() {
            return new Order(marker, isWanted, isGone, taken, tries + 1);
        }

        long pauseMillis() {
            return tries < LATE ? Math.min(FIRST_PAUSE_MILLIS * (tries + 1), MAX_PAUSE_MILLIS) : LATE_PAUSE_MILLIS;
        }
    }

    private void dispatch(Order order) {
        TopicPartition partition = order.marker.partition();
        if (!order.isWanted.getAsBoolean()) {
            retrying.remove(partition);
            return;
        }
        if (order.isGone.getAsBoolean()) {
            retrying.remove(partition);
            order.taken.complete(null);
            return;
        }
        Optional<BrokerId> leader = carrier.leader(partition);
        if (leader.isEmpty()) {
            retry(order, "it has no leader");
            return;
        }
        queues.computeIfAbsent(new Lane(leader.get(), retrying.contains(partition)), lane -> new Queue(lane.broker))
                .add(order);
    }

    private void retry(Order order, String why) {
        pausing.compute(order.marker.partition(), (_, others) -> {
            List<Order> all = others == null ? pause(order, why) : others;
            all.add(order.later());
            return all;
        });
    }

    /** Starts a partition's backoff, and returns the list of markers that wait for it to end. */
    private List<Order> pause(Order first, String why) {
        TopicPartition partition = first.marker.partition();
        if (first.tries == LATE) {
            LOG.log(
                    Level.WARNING,
                    "Partition {0} has not accepted a transaction marker yet, which blocks read_committed consumers: {1}",
                    partition,
                    why);
        }
        CompletableFuture.delayedExecutor(first.pauseMillis(), TimeUnit.MILLISECONDS, Thread::startVirtualThread)
                .execute(() -> goOn(partition));
        return new ArrayList<>();
    }

    private void goOn(TopicPartition partition) {
        Optional.ofNullable(pausing.remove(partition)).ifPresent(waiting -> waiting.forEach(this::dispatch));
    }

    private void settle(Order order, Throwable fault) {
        TopicPartition partition = order.marker.partition();
        if (fault == null) {
            retrying.remove(partition);
            order.taken.complete(null);
            return;
        }
        retrying.add(partition);
        retry(order, String.valueOf(fault.getMessage()));
    }

    /** The markers waiting for one broker. */
    private final class Queue {
        private final BrokerId broker;
        private final ConcurrentLinkedQueue<Order> waiting = new ConcurrentLinkedQueue<>();
        private final AtomicInteger workers = new AtomicInteger();

        Queue(BrokerId broker) {
            this.broker = broker;
        }

        void add(Order order) {
            waiting.add(order);
            work();
        }

        /** Starts another worker if there is work and the limit allows it. */
        private void work() {
            int now = workers.get();
            while (now < MAX_REQUESTS && !waiting.isEmpty()) {
                if (workers.compareAndSet(now, now + 1)) {
                    Thread.ofVirtual().name("markers-" + broker).start(this::empty);
                    return;
                }
                now = workers.get();
            }
        }

        private void empty() {
            try {
                for (List<Order> batch = take(); !batch.isEmpty(); batch = take()) {
                    deliver(batch);
                }
            } finally {
                workers.decrementAndGet();
            }
            work(); // for markers that arrived after the last check
        }

        /** Markers that waited for an unresponsive broker may have a new leader by now. */
        private List<Order> take() {
            List<Order> batch = new ArrayList<>();
            for (Order next : drain()) {
                if (carrier.leader(next.marker.partition())
                        .filter(broker::equals)
                        .isPresent()) {
                    batch.add(next);
                } else {
                    dispatch(next);
                }
            }
            return batch;
        }

        /** One worker at a time, because several that finish together would split what fits in one request. */
        private synchronized List<Order> drain() {
            List<Order> orders = new ArrayList<>();
            while (orders.size() < MAX_MARKERS && !waiting.isEmpty()) {
                orders.add(waiting.remove());
            }
            return orders;
        }

        private void deliver(List<Order> batch) {
            List<CompletableFuture<Void>> written;
            try {
                written =
                        carrier.write(broker, batch.stream().map(Order::marker).toList());
            } catch (InterruptedException | RuntimeException e) {
                batch.forEach(order -> settle(order, e));
                return;
            }
            for (int i = 0; i < batch.size(); i++) {
                Order order = batch.get(i);
                var _ = written.get(i).whenComplete((done, fault) -> settle(order, fault));
            }
        }
    }
}
