package io.gokafka.cli.command.topics;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.DescribeStatus;
import io.gokafka.api.request.RequestException;
import io.gokafka.cli.io.Terminal;
import io.gokafka.cli.text.Amounts;
import io.gokafka.cli.text.Progress;
import io.gokafka.client.GokafkaClient;
import io.gokafka.client.OperationTimeoutException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Shows the progress of reassignments from a background thread, until it is closed. */
public final class MoveProgress implements AutoCloseable {
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    private final GokafkaClient client;
    private final Predicate<TopicPartition> counts;
    private final Progress progress;

    /** Includes finished reassignments, so that the bar does not jump back. */
    private final Map<TopicPartition, Long> totals = new HashMap<>();

    private boolean closed;
    private boolean hasAdvanced;
    private long leastLeft = Long.MAX_VALUE;

    public MoveProgress(GokafkaClient client, Terminal terminal, Predicate<TopicPartition> counts) {
        this.client = client;
        this.counts = counts;
        progress = new Progress(terminal.err(), Terminal.errorIsTerminal(), System::nanoTime);
        Thread.startVirtualThread(this::follow);
    }

    private void follow() {
        try {
            do {
                Thread.sleep(INTERVAL);
            } while (show(client.brokers().status().moves().stream()
                    .filter(move -> counts.test(move.partition()))
                    .toList()));
        } catch (InterruptedException | RequestException | OperationTimeoutException _) {
            close(); // the client was closed or the status is unavailable; the command reports what matters
        }
    }

    private synchronized boolean show(List<DescribeStatus.Move> moves) {
        if (!closed && !moves.isEmpty()) {
            moves.forEach(move -> totals.put(move.partition(), move.total()));
            long total = totals.values().stream().mapToLong(Long::longValue).sum();
            long left = moves.stream()
                    .mapToLong(move -> move.total() - move.copied())
                    .sum();
            hasAdvanced |= left < leastLeft && leastLeft != Long.MAX_VALUE;
            leastLeft = Math.min(leastLeft, left);
            progress.update("moving " + Amounts.plural(moves.size(), "partition"), total - left, total);
        }
        return !closed;
    }

    /** Whether the remaining bytes have decreased since the last call. */
    public synchronized boolean takeProgress() {
        boolean advanced = hasAdvanced;
        hasAdvanced = false;
        leastLeft = Long.MAX_VALUE;
        return advanced;
    }

    @Override
    public synchronized void close() {
        closed = true;
        progress.end();
    }
}
