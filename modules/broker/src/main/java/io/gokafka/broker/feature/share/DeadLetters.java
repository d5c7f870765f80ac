package io.gokafka.broker.feature.share;

import io.gokafka.api.BrokerId;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.request.Acks;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Produce;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.ShareState.Range;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.text.Printable;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Writes the dead letters of this broker's queues to their topics (KIP-1191). A record is stored as dead, then produced, then stored as finished. So
 * a failover can repeat a dead letter, and cannot lose one. A record whose topic takes no dead letters waits until the topic does.
 *
 * <p>Threading: one worker calls {@link #tick}, which does not block. A queue with dead letters gets a virtual thread for a while.
 */
final class DeadLetters {
    private static final int MOST_WRITERS = 8;
    private static final int MOST_RECORDS = 1_000;
    private static final int MOST_BYTES = 512 << 10;

    /** A queue gives its thread to others after so many batches. */
    private static final int MOST_BATCHES = 50;

    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final Duration PAUSE = Duration.ofMillis(500);
    private static final Duration WARNING_INTERVAL = Duration.ofMinutes(1);
    private static final Logger LOG = System.getLogger(DeadLetters.class.getName());

    private final ShareServices services;
    private final Set<ShareQueue> writing = ConcurrentHashMap.newKeySet();

    /** When each queue's last turn ended; after a failure, when its pause ends. */
    private final Map<ShareQueue, Long> nextTurn = new ConcurrentHashMap<>();

    private final AtomicLong nextWarning;

    DeadLetters(ShareServices services) {
        this.services = services;
        this.nextWarning = new AtomicLong(services.nanos());
    }

    /** Starts to write for the queues that have waited longest. */
    void tick(List<ShareQueue> queues) {
        nextTurn.keySet().removeIf(queue -> !queue.isOpen());
        long now = services.nanos();
        Map<ShareQueue, Long> waited = new LinkedHashMap<>();
        for (ShareQueue queue : queues) {
            if (queue.isOpen() && !writing.contains(queue) && queue.look(SharePartition::hasDeadLetters)) {
                waited.put(queue, now - nextTurn.computeIfAbsent(queue, _ -> now));
            }
        }
        waited.entrySet().stream()
                .filter(each -> each.getValue() >= 0)
                .sorted(Map.Entry.<ShareQueue, Long>comparingByValue().reversed())
                .limit(Math.max(0, MOST_WRITERS - writing.size()))
                .forEach(each -> {
                    writing.add(each.getKey());
                    Thread.ofVirtual().name("dead-letters").start(() -> takeTurn(each.getKey()));
                });
    }

    private void takeTurn(ShareQueue queue) {
        Duration pause = Duration.ZERO;
        try {
            for (int i = 0; i < MOST_BATCHES && queue.isOpen(); i++) {
                List<Range> waiting = queue.look(partition -> partition.deadLetters(MOST_RECORDS));
                if (waiting.isEmpty()) {
                    break;
                }
                Optional<String> topic = queue.config().deadLetterTopic();
                // Removing the group's setting is how an operator gives dead letters up.
                var _ = queue.archive(topic.isPresent() ? write(queue, topic.get(), waiting) : waiting);
            }
        } catch (InterruptedException | RuntimeException e) {
            pause = PAUSE;
            if (queue.isOpen()) {
                warn(
                        queue,
                        "wait and will be written later: "
                                + services.failureOf(e).message());
            }
        } finally {
            nextTurn.put(queue, services.clock().deadline(pause));
            writing.remove(queue);
        }
    }

    /** Produces the first of these records, and returns those. */
    private List<Range> write(ShareQueue queue, String topic, List<Range> waiting) throws InterruptedException {
        ClusterImage image = services.image();
        services.settings().deadLetterProblem(image, topic).ifPresent(problem -> {
            throw new RequestException(ErrorCode.INVALID_CONFIG, problem);
        });
        ClusterImage.Topic target = image.topic(topic).orElseThrow();
        DeadLetterBatch.Content content = queue.config().deadLetterCopiesRecord()
                ? DeadLetterBatch.Content.COPY
                : DeadLetterBatch.Content.HEADERS;
        int maxBytes = MOST_BYTES;
        while (true) {
            DeadLetterBatch letters = new DeadLetterBatch(
                    queue.key().group(), queue.hosted().name(), queue.hosted().reader(), content, maxBytes);
            RecordBatch batch = letters.build(waiting, services.clock().millis());
            int count = batch.recordCount();
            int size = batch.sizeInBytes();
            try {
                produce(target, queue.key().partition() % target.partitionCount(), batch);
                return letters.included();
            } catch (RequestException e) {
                if (e.code() != ErrorCode.RECORD_TOO_LARGE || (count == 1 && content != DeadLetterBatch.Content.COPY)) {
                    throw e;
                }
                if (count == 1) {
                    warn(queue, "lack the copy of offset " + waiting.getFirst().firstOffset() + ": " + e.getMessage());
                    content = DeadLetterBatch.Content.TOO_LARGE;
                }
                maxBytes = count == 1 ? 0 : size / 2;
            }
        }
    }

    private void produce(ClusterImage.Topic topic, int partition, RecordBatch batch) throws InterruptedException {
        BrokerId leader = services.kernel()
                .directory()
                .leader(topic.name(), partition)
                .orElseThrow(() ->
                        new RequestException(ErrorCode.NO_LEADER, topic.name() + "-" + partition + " has no leader"));
        Produce request = new Produce(topic.name(), Optional.of(topic.id()), partition, Acks.ALL, batch, TIMEOUT);
        var _ = services.calls().ask(leader, request, TIMEOUT.plusSeconds(1));
    }

    private void warn(ShareQueue queue, String what) {
        long due = nextWarning.get();
        if (services.clock().isPast(due)
                && nextWarning.compareAndSet(due, services.clock().deadline(WARNING_INTERVAL))) {
            LOG.log(
                    Level.WARNING,
                    "the dead letters of share group ''{0}'' from {1} {2}",
                    Printable.text(queue.key().group()),
                    queue.hosted().name(),
                    what);
        }
    }
}
