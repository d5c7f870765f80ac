package io.gokafka.broker.hosting;

import io.gokafka.api.BrokerId;
import io.gokafka.broker.metadata.ClusterImage.PartitionKey;
import io.gokafka.broker.peer.PartitionLeaders;
import io.gokafka.broker.thread.Loop;
import io.gokafka.broker.thread.Worker;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * Checks that another broker currently leads a partition before its corrupt log is quarantined. The metadata only records the last leader,
 * whose log may be corrupt too.
 *
 * <p>Threading: thread-safe. A single worker sends the requests.
 */
final class Successors implements AutoCloseable {
    private final BrokerId self;
    private final PartitionLeaders leaders;
    private final Consumer<PartitionKey> onAnswer;

    /** The pending checks, each with whether a majority must confirm the leader. */
    private final Map<PartitionKey, Boolean> questions = new ConcurrentHashMap<>();

    private final Set<PartitionKey> led = ConcurrentHashMap.newKeySet();
    private final Worker worker;

    Successors(BrokerId self, PartitionLeaders leaders, Consumer<PartitionKey> onAnswer, Loop.Driver driver) {
        this.self = self;
        this.leaders = leaders;
        this.onAnswer = onAnswer;
        worker = Worker.of("successors", Duration.ofDays(1), () -> {
            ask(true);
            ask(false);
        });
        driver.drive(worker);
    }

    /**
     * Whether the leader has responded since the last call. If not, asks it again in the background. Never blocks.
     *
     * @param others the number of other replicas; a single one cannot form a majority, so its unconfirmed response has to suffice
     */
    boolean isLed(PartitionKey key, int others) {
        if (led.remove(key)) {
            return true;
        }
        questions.put(key, others > 1);
        worker.wake();
        return false;
    }

    synchronized void forget(PartitionKey key) {
        questions.remove(key);
        led.remove(key);
    }

    private void ask(boolean confirmed) throws InterruptedException {
        List<PartitionKey> keys = questions.entrySet().stream()
                .filter(question -> question.getValue() == confirmed)
                .map(Map.Entry::getKey)
                .toList();
        if (!keys.isEmpty()) {
            Set<PartitionKey> answered = leaders.ask(keys, self, confirmed).keySet();
            keys.forEach(key -> note(key, answered.contains(key)));
        }
    }

    private synchronized void note(PartitionKey key, boolean isLed) {
        if (questions.remove(key) != null && isLed) {
            led.add(key);
            onAnswer.accept(key);
        }
    }

    @Override
    public void close() {
        worker.close();
    }
}
