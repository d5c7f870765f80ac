package io.gokafka.raft.health;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.api.BrokerId;
import io.gokafka.api.consensus.ClusterHealth.Suspicion;
import io.gokafka.raft.replica.Timers;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeMap;

/** The monitors of a cluster on a test's network and clock. A process is named as its broker, with an apostrophe for each restart. */
final class Monitors {
    private record Task(long at, long order, Broker owner, Runnable run) {}

    private final PriorityQueue<Task> tasks =
            new PriorityQueue<>(Comparator.comparingLong(Task::at).thenComparingLong(Task::order));
    private final Map<BrokerId, Broker> brokers = new TreeMap<>();
    private final Set<BrokerId> members;

    /** The largest packet that passes from one broker to another, where that is limited. */
    private final Map<List<BrokerId>, Integer> limits = new HashMap<>();

    private long now;
    private long order;

    Monitors(BrokerId... ids) {
        members = Set.of(ids);
        for (BrokerId id : ids) {
            brokers.put(id, new Broker(id, id.value()));
            passMillis(70);
        }
        pass(10);
    }

    Broker get(BrokerId id) {
        return Objects.requireNonNull(brokers.get(id));
    }

    void limit(BrokerId from, BrokerId to, int bytes) {
        limits.put(List.of(from, to), bytes);
    }

    void cut(BrokerId one, BrokerId other) {
        limit(one, other, 0);
        limit(other, one, 0);
    }

    void heal() {
        limits.clear();
    }

    void freeze(long millis, BrokerId... ids) {
        for (BrokerId id : ids) {
            get(id).frozenUntil = now + millis * 1_000_000;
        }
        passMillis(millis);
    }

    void kill(BrokerId id) {
        get(id).frozenUntil = Long.MAX_VALUE;
        brokers.values().forEach(other -> other.monitor.connectionBroke(get(id).process));
        passMillis(150);
    }

    void restart(BrokerId id) {
        brokers.put(id, new Broker(id, get(id).process + "'"));
        pass(3);
    }

    void pass(long seconds) {
        passMillis(seconds * 1_000);
    }

    void passMillis(long millis) {
        long end = now + millis * 1_000_000;
        while (!tasks.isEmpty() && tasks.element().at() <= end) {
            Task task = tasks.remove();
            now = task.at();
            if (task.owner().frozenUntil > now) {
                tasks.add(new Task(task.owner().frozenUntil, task.order(), task.owner(), task.run()));
            } else {
                task.run().run();
            }
        }
        now = end;
    }

    /** Fails unless all brokers agree. */
    Map<BrokerId, Suspicion> suspects() {
        List<Map<BrokerId, Suspicion>> opinions = brokers.values().stream()
                .map(each -> each.monitor.health().suspects())
                .distinct()
                .toList();
        assertEquals(1, opinions.size(), opinions::toString);
        return opinions.getFirst();
    }

    final class Broker implements Timers, PeerMonitor.Port<String> {
        final PeerMonitor<String> monitor;
        Set<BrokerId> reaches = Set.of();
        Duration diskWait = Duration.ZERO;
        int disconnects;
        int views;
        private final BrokerId id;
        private final String process;
        private long frozenUntil;

        private Broker(BrokerId id, String process) {
            this.id = id;
            this.process = process;
            monitor = new PeerMonitor<>(id, Duration.ofSeconds(2), Duration.ofMillis(100), this, this);
            monitor.members(members);
            monitor.start();
            after(Duration.ZERO, this::upkeep);
        }

        private void upkeep() {
            monitor.reportDiskWait(diskWait);
            brokers.values().stream()
                    .filter(other -> !other.id.equals(id))
                    .forEach(other -> monitor.met(other.id, other.process));
            after(Duration.ofMillis(250), this::upkeep);
        }

        @Override
        public void send(String to, Heartbeat heartbeat) {
            Broker target = get(brokerOf(to));
            byte[] bytes = HeartbeatCodec.encode(heartbeat);
            if (target.process.equals(to)
                    && bytes.length <= limits.getOrDefault(List.of(id, target.id), Integer.MAX_VALUE)) {
                Heartbeat copy = assertDoesNotThrow(() -> HeartbeatCodec.decode(bytes, 0, bytes.length));
                target.after(Duration.ofMillis(1), () -> target.monitor.received(id, process, copy));
            }
        }

        private static BrokerId brokerOf(String process) {
            return new BrokerId(process.replace("'", ""));
        }

        @Override
        public void disconnect(String silent) {
            disconnects++;
        }

        @Override
        public Map<BrokerId, String> show(List<String> linked) {
            Map<BrokerId, String> view = new HashMap<>();
            linked.forEach(each -> view.put(brokerOf(each), each));
            views += view.keySet().equals(reaches) ? 0 : 1;
            reaches = view.keySet();
            return view;
        }

        @Override
        public void changed() {}

        @Override
        public long nanos() {
            return now;
        }

        @Override
        public long wallMillis() {
            return 0;
        }

        @Override
        public void after(Duration delay, Runnable task) {
            tasks.add(new Task(now + delay.toNanos(), order++, this, task));
        }
    }
}
