package io.gokafka.broker.hosting;

import io.gokafka.api.BrokerId;
import io.gokafka.broker.metadata.ClusterImage.PartitionKey;
import io.gokafka.broker.peer.PartitionLeaders;
import io.gokafka.broker.thread.Loop;
import io.gokafka.broker.thread.Worker;
import io.gokafka.common.request.DescribeLeaders;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * Asks the leaders whether their partitions still need the replicas that were reassigned away from this broker. The replica's own log may
 * not show this, because a replica on a full disk never receives the entry that removes it.
 *
 * <p>Threading: thread-safe. A single worker sends the requests.
 */
final class Releases implements AutoCloseable {
    private static final Duration INTERVAL = Duration.ofMillis(500);

    private final BrokerId self;
    private final PartitionLeaders leaders;
    private final Consumer<PartitionKey> onRelease;
    private final Set<PartitionKey> leaving = ConcurrentHashMap.newKeySet();
    private final Set<PartitionKey> released = ConcurrentHashMap.newKeySet();
    private final Worker worker;

    Releases(BrokerId self, PartitionLeaders leaders, Consumer<PartitionKey> onRelease, Loop.Driver driver) {
        this.self = self;
        this.leaders = leaders;
        this.onRelease = onRelease;
        worker = Worker.of("releases", INTERVAL, this::pass);
        driver.drive(worker);
    }

    /** Whether a replica may be closed. Never blocks: the leader is polled in the background from now until {@link #forget}. */
    boolean isReleased(PartitionKey key) {
        leaving.add(key);
        return released.remove(key);
    }

    void forget(PartitionKey key) {
        leaving.remove(key);
        released.remove(key);
    }

    /**
     * Whether a closed replica's log may be deleted. Until it was closed, a reverse reassignment could make it a voter again. Blocks.
     */
    boolean isConfirmed(PartitionKey key) {
        try {
            DescribeLeaders.Leader leader =
                    leaders.ask(List.of(key), self, true).get(key);
            return leader != null && !leader.needsReplica();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private void pass() throws InterruptedException {
        leaders.ask(List.copyOf(leaving), self, false).forEach((key, leader) -> {
            if (!leader.needsReplica() && leaving.contains(key)) {
                released.add(key);
                onRelease.accept(key);
            }
        });
    }

    @Override
    public void close() {
        worker.close();
    }
}
