package io.gokafka.storage.rocksdb.shared;

import io.gokafka.api.storage.StorageException;
import io.gokafka.common.storage.DiscardedBytes;
import io.gokafka.common.time.Deadline;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;

/**
 * Runs the {@link Reclaimer} on a platform thread whenever bytes may have died. The longer a scan takes, the longer the pause between
 * passes. A second thread lets the shared log follow the load, because a pass can take minutes.
 */
final class ReclaimSchedule implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(ReclaimSchedule.class.getName());

    private static final Duration PAUSE = Duration.ofSeconds(1);
    private static final Duration MAX_PAUSE = Duration.ofMinutes(1);
    private static final Duration RETRY = Duration.ofSeconds(30);
    private static final int PAUSES_PER_SCAN = 20;
    private static final int FILES_PER_PAUSE = 128;

    /** A pass finds nothing new while these stay the same. */
    private record Progress(long releases, int indexedFiles, boolean isFull) {}

    private final Reclaimer reclaimer;
    private final Places places;
    private final Supplier<Progress> progress;
    private final Health health;
    private final Engine.Options options;
    private final List<Thread> threads = List.of(
            Thread.ofPlatform().daemon().name("storage-reclaim").unstarted(this::run),
            Thread.ofPlatform().daemon().name("storage-load").unstarted(this::followLoad));

    ReclaimSchedule(
            Reclaimer reclaimer,
            Places places,
            LogWriter writer,
            Checkpoints checkpoints,
            Health health,
            Engine.Options options) {
        this.options = options;
        this.reclaimer = reclaimer;
        this.places = places;
        this.progress = () -> new Progress(writer.releases(), checkpoints.doneBelow(), reclaimer.isSpaceAwaited());
        this.health = health;
    }

    void start() {
        threads.forEach(Thread::start);
    }

    private void followLoad() {
        try {
            while (health.isWorking()) {
                Thread.sleep(PAUSE);
                reclaimer.followLoad();
            }
        } catch (InterruptedException | StorageException _) {
            // The storage was closed, or has failed and reported why.
        }
    }

    private void run() {
        Progress seen = new Progress(-1, 0, false);
        Deadline nextPass = Deadline.in(Duration.ZERO);
        try {
            awaitStart();
            while (health.isWorking()) {
                Thread.sleep(Duration.ofNanos(Math.clamp(
                        PAUSES_PER_SCAN * reclaimer.scanTime().toNanos(), PAUSE.toNanos(), MAX_PAUSE.toNanos())));
                Progress now = progress.get();
                boolean isDue = !now.equals(seen) || nextPass.passed();
                if (!tryToFree(isDue)) {
                    Thread.sleep(RETRY);
                } else if (isDue) {
                    seen = now;
                    nextPass = Deadline.in(reclaimer.idleTime());
                }
            }
        } catch (InterruptedException _) {
            // closed
        }
    }

    /** The first pass reads every file's summary, so a large broker delays it while its replicas start, unless the disk is full. */
    private void awaitStart() throws InterruptedException {
        long pauses = Math.min(places.files().all().size() / FILES_PER_PAUSE, MAX_PAUSE.dividedBy(PAUSE));
        for (long left = pauses; left > 0 && !reclaimer.isSpaceAwaited(); left--) {
            Thread.sleep(PAUSE);
        }
    }

    /** A failure here leaves all files as they were, so it fails no log. */
    private boolean tryToFree(boolean isDue) throws InterruptedException {
        try {
            places.files().deleteRetired();
            reclaimer.rollInPause();
            if (isDue) {
                deleteDiscardedBytes();
            }
            boolean more = isDue;
            while (more) {
                more = reclaimer.pass();
            }
            return true;
        } catch (IOException | RuntimeException | OutOfMemoryError e) {
            if (health.isWorking() && !Thread.currentThread().isInterrupted()) {
                LOG.log(
                        Level.WARNING,
                        "Failed to reclaim space in {0}, will retry: {1}",
                        places.files().folder().path(),
                        e.toString());
            }
            return false;
        }
    }

    private void deleteDiscardedBytes() throws IOException {
        Duration retention = Collections.min(
                List.of(DiscardedBytes.RETENTION, options.erasure().latestStart()));
        new DiscardedBytes(options.directory().path())
                .deleteBefore(Instant.now().minus(retention));
    }

    /** Abandons a running rewrite. */
    @Override
    public void close() {
        threads.forEach(Thread::interrupt);
        boolean interrupted = Thread.interrupted();
        for (Thread thread : threads) {
            while (thread.isAlive()) {
                try {
                    thread.join();
                } catch (InterruptedException _) {
                    interrupted = true;
                }
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
