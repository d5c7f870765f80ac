package io.gokafka.broker.feature.management.incident;

import io.gokafka.broker.thread.Worker;
import java.lang.System.Logger.Level;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * Detects pauses of this broker, from a timer that fires far too late. Like Raft, the timer runs on a virtual thread, so it also notices
 * when all carrier threads were blocked.
 *
 * <p>Threading: one worker measures; everything else is thread-safe.
 */
public final class PauseWatch {
    private static final System.Logger LOG = System.getLogger(PauseWatch.class.getName());
    static final Duration TICK = Duration.ofMillis(500);

    /** Half the default time after which other brokers consider a silent broker dead. */
    private static final Duration MIN_PAUSE = Duration.ofSeconds(1);

    /** If less of the heap is in use after a collection, a larger heap would not shorten it. */
    private static final int FULL_PERCENT = 70;

    private final LongSupplier nanos;
    private final LongSupplier heapPercent;
    private final LongSupplier collectionMillis;
    private final Worker worker = Worker.of("pauses", TICK, this::tick);
    private final AtomicLong pausedNanos = new AtomicLong();
    private boolean hasTicked;
    private long lastTick;
    private long collectedBefore;

    /** Watches this process. Starts no thread. */
    public PauseWatch() {
        this(System::nanoTime, () -> collectionMillis(), PauseWatch::heapPercent);
    }

    /**
     * @param collectionMillis the time of all garbage collections so far
     * @param heapPercent how much of the largest possible heap is in use
     */
    PauseWatch(LongSupplier nanos, LongSupplier collectionMillis, LongSupplier heapPercent) {
        this.heapPercent = heapPercent;
        this.nanos = nanos;
        this.collectionMillis = collectionMillis;
    }

    /** The measuring worker, which the caller starts and closes. */
    public Worker job() {
        return worker;
    }

    /** The sum of all pauses of a second or more. Each is underestimated by up to half a second. */
    public Duration paused() {
        return Duration.ofNanos(pausedNanos.get());
    }

    void tick() {
        long collected = collectionMillis.getAsLong();
        long now = nanos.getAsLong();
        Duration pause = Duration.ofNanos(now - lastTick).minus(TICK);
        if (hasTicked && pause.compareTo(MIN_PAUSE) >= 0) {
            pausedNanos.addAndGet(pause.toNanos());
            LOG.log(Level.WARNING, line(pause, Duration.ofMillis(collected - collectedBefore)));
        }
        hasTicked = true;
        lastTick = now;
        collectedBefore = collected;
    }

    /** Collection time is elapsed time, so even a nearly empty heap takes long to collect when the process gets no CPU. */
    private String line(Duration pause, Duration collections) {
        String frozen = "This broker was frozen for " + IncidentText.time(pause);
        if (collections.multipliedBy(2).compareTo(pause) < 0) {
            return frozen + ": the process or its host was suspended, swapping or starved of CPU";
        }
        long percent = heapPercent.getAsLong();
        return percent >= FULL_PERCENT
                ? frozen + ", mostly by garbage collection, and its heap is still " + percent
                        + "% full; increase the heap size (GOKAFKA_HEAP)"
                : frozen + " during a garbage collection, but its heap is only " + percent
                        + "% full; the process was probably starved of CPU or swapping";
    }

    private static long heapPercent() {
        Runtime jvm = Runtime.getRuntime();
        return 100 * (jvm.totalMemory() - jvm.freeMemory()) / jvm.maxMemory();
    }

    /** The time of all garbage collections of this JVM. The simulation replaces this method. */
    public static long collectionMillis() {
        return ManagementFactory.getGarbageCollectorMXBeans().stream()
                .mapToLong(GarbageCollectorMXBean::getCollectionTime)
                .sum();
    }
}
