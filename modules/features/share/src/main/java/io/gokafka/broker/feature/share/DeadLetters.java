package io.gokafka.broker.feature.share;

import io.gokafka.api.BrokerId;
import io.gokafka.api.request.Acks;
import io.gokafka.api.request.DescribeConfig;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Produce;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.Settlement;
import io.gokafka.api.request.ShareState.Range;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.partition.write.AppendCheck;
import io.gokafka.broker.text.Printable;
import io.gokafka.common.memory.MemoryAccount;
import io.gokafka.common.memory.MemoryBudget;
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
 * Writes the dead letters of this broker's queues to their topics (KIP-1191). A record is stored as dead, then produced, then stored as
 * finished, so a failover can duplicate a dead letter but never lose one. If the topic does not accept dead letters, the record waits until
 * it does.
 *
 * <p>Threading: one worker calls {@link #tick}, which does not block. A queue with dead letters gets a virtual thread for a while.
 */
final class DeadLetters {
    private static final int MAX_WRITERS = 8;
    private static final int MAX_RECORDS = 1_000;
    private static final int MAX_BYTES = 512 << 10;

    /** A copy is on the heap as a record, in a buffer that doubles, and in the request to another broker. */
    private static final int COPIES = 4;

    /** The size of a dead letter with the longest reason, in bytes. */
    private static final int ROOM_FOR_REASON = 1_000 + 3 * Settlement.MAX_REASON;

    /** A queue yields its thread after this many batches. */
    private static final int MAX_BATCHES = 50;

    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final Duration PAUSE = Duration.ofMillis(500);
    private static final Duration WARNING_INTERVAL = Duration.ofMinutes(1);
    private static final Logger LOG = System.getLogger(DeadLetters.class.getName());

    private final ShareServices services;
    private final AppendCheck schemas;
    private final MemoryBudget memory = MemoryAccount.HEAP.pooled("dead-letters", MemoryAccount.HEAP.partOfHeap(16));
    private final Set<ShareQueue> writing = ConcurrentHashMap.newKeySet();

    /** When each queue's last turn ended or, after a failure, when its backoff ends. */
    private final Map<ShareQueue, Long> nextTurn = new ConcurrentHashMap<>();

    private final AtomicLong nextWarning;

    DeadLetters(ShareServices services, AppendCheck schemas) {
        this.services = services;
        this.schemas = schemas;
        this.nextWarning = new AtomicLong(services.nanos());
    }

    /** Starts writing for the queues that have waited longest. */
    void tick(List<ShareQueue> queues) {
        nextTurn.keySet().removeIf(queue -> !queue.isOpen());
        long now = services.nanos();
        Map<ShareQueue, Long> waited = new LinkedHashMap<>();
        for (ShareQueue queue : queues) {
            if (queue.isOpen() && !writing.contains(queue) && queue.inspect(SharePartition::hasDeadLetters)) {
                waited.put(queue, now - nextTurn.computeIfAbsent(queue, _ -> now));
            }
        }
        waited.entrySet().stream()
                .filter(each -> each.getValue() >= 0)
                .sorted(Map.Entry.<ShareQueue, Long>comparingByValue().reversed())
                .limit(Math.max(0, MAX_WRITERS - writing.size()))
                .forEach(each -> {
                    writing.add(each.getKey());
                    Thread.ofVirtual().name("dead-letters").start(() -> takeTurn(each.getKey()));
                });
    }

    private void takeTurn(ShareQueue queue) {
        Duration pause = Duration.ZERO;
        try {
            int fitted = MAX_RECORDS;
            for (int i = 0; i < MAX_BATCHES && queue.isOpen(); i++) {
                int wanted = Math.min(MAX_RECORDS, 2 * fitted); // the topic may only accept small batches

                List<Range> waiting = queue.inspect(partition -> partition.deadLetters(wanted));
                if (waiting.isEmpty()) {
                    break;
                }
                Optional<DeadLetterTarget> target = DeadLetterTarget.of(
                        services, queue.key().group(), queue.hosted().name().topic());
                // An operator discards dead letters by removing the group's setting.
                if (target.isEmpty()) {
                    var _ = queue.drop(waiting);
                    continue;
                }
                List<Range> written = write(queue, target.get(), waiting);
                fitted = written.size();
                var _ = queue.archive(written);
            }
        } catch (InterruptedException | RuntimeException e) {
            pause = PAUSE;
            if (queue.isOpen()) {
                warn(
                        queue,
                        "could not be written and will be retried: "
                                + services.failureOf(e).message());
            }
        } finally {
            nextTurn.put(queue, services.clock().deadline(pause));
            writing.remove(queue);
        }
    }

    /** Produces a prefix of these records, and returns it. */
    private List<Range> write(ShareQueue queue, DeadLetterTarget target, List<Range> waiting)
            throws InterruptedException {
        List<Range> some = waiting;
        int maxBytes = MAX_BYTES;
        while (!some.isEmpty()) {
            DeadLetterBatch letters =
                    new DeadLetterBatch(queue, target, schemas, services.clock().millis());
            try (var _ = memory.reserve((long) COPIES * maxBytes)) {
                int largeRecord = letters.fill(some, maxBytes, services.reads());
                if (largeRecord == 0) {
                    return produce(queue, target.topic(), letters);
                }
                if (largeRecord > largestCopy(target)) {
                    break;
                }
                maxBytes = largeRecord;
            } catch (RequestException e) {
                if (e.code() != ErrorCode.RECORD_TOO_LARGE) {
                    throw e;
                }
                some = letters.included().subList(0, letters.included().size() / 2);
            }
        }
        DeadLetterBatch letter =
                new DeadLetterBatch(queue, target, schemas, services.clock().millis());
        letter.addTooLarge(waiting.getFirst(), largestCopy(target) >= ROOM_FOR_REASON, services.reads());
        List<Range> written = produce(queue, target.topic(), letter);
        warn(
                queue,
                "do not include a copy of offset " + waiting.getFirst().firstOffset()
                        + ": it is too large for the dead-letter topic or the heap");
        return written;
    }

    /** The topic's limit may be a default from the broker's configuration. */
    private long largestCopy(DeadLetterTarget target) throws InterruptedException {
        DescribeConfig settings = new DescribeConfig(
                new DescribeConfig.Resource.Topic(target.topic().name()));
        return services.kernel().caller().ask(services.kernel().self(), settings, TIMEOUT).entries().stream()
                .filter(setting -> setting.name().equals("max.message.bytes"))
                .mapToLong(setting -> Long.parseLong(setting.value().orElseThrow()))
                .reduce(memory.limit(), Math::min);
    }

    private List<Range> produce(ShareQueue queue, ClusterImage.Topic topic, DeadLetterBatch letters)
            throws InterruptedException {
        int partition = queue.key().partition() % topic.partitionCount();
        BrokerId leader = services.kernel()
                .directory()
                .leader(topic.name(), partition)
                .orElseThrow(() ->
                        new RequestException(ErrorCode.NO_LEADER, topic.name() + "-" + partition + " has no leader"));
        Produce request =
                new Produce(topic.name(), Optional.of(topic.id()), partition, Acks.ALL, letters.build(), TIMEOUT);
        var _ = services.kernel().caller().ask(leader, request, TIMEOUT.plusSeconds(1));
        return letters.included();
    }

    private void warn(ShareQueue queue, String what) {
        long due = nextWarning.get();
        if (services.clock().isPast(due)
                && nextWarning.compareAndSet(due, services.clock().deadline(WARNING_INTERVAL))) {
            LOG.log(
                    Level.WARNING,
                    "Dead letters for share group ''{0}'' from {1} {2}",
                    Printable.text(queue.key().group()),
                    queue.hosted().name(),
                    what);
        }
    }
}
