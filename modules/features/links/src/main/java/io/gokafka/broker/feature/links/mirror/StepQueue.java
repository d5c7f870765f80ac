package io.gokafka.broker.feature.links.mirror;

import io.gokafka.api.consensus.ConsensusException;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.source.SourceException;
import io.gokafka.broker.partition.write.CopySession;
import java.lang.System.Logger.Level;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Applies the steps of one {@link CopySession} in order, on a virtual thread that runs while there are any. A partition that cannot append
 * therefore blocks neither the link's fetches nor other partitions. Batches do not wait for earlier ones to commit. Thread-safe.
 */
final class StepQueue {
    private static final System.Logger LOG = System.getLogger(StepQueue.class.getName());

    /** The heap overhead of a step and its proposal. */
    private static final int BYTES_OF_A_STEP = 400;

    /** Receives the outcomes of steps. Called on any thread; must not block. */
    interface Listener {
        /** Steps holding this many source bytes were committed. */
        void committed(long bytes);

        /** A step failed, and the session is closed. Called at most once. */
        void failed(Throwable why);

        /** The queue has released memory. */
        void freed();
    }

    private record Steps(List<MirrorStep> all, RecordGate.Pass pass) {}

    private final CopySession session;
    private final FetchMemory memory;
    private final Listener listener;
    private final Deque<Steps> waiting = new ArrayDeque<>();
    private final AtomicLong held = new AtomicLong();
    private final AtomicBoolean hasEnded = new AtomicBoolean();
    private boolean isRunning;

    StepQueue(CopySession session, FetchMemory memory, Listener listener) {
        this.session = session;
        this.memory = memory;
        this.listener = listener;
    }

    /** Whether further steps can succeed. */
    boolean isOpen() {
        return session.isOpen();
    }

    boolean isFull() {
        return held.get() >= memory.partitionBytes();
    }

    /** Whether all steps are committed or have failed. */
    boolean isEmpty() {
        return held.get() == 0;
    }

    /** The steps are applied once {@code pass} allows it. */
    void add(List<MirrorStep> steps, RecordGate.Pass pass) {
        if (steps.isEmpty()) {
            return;
        }
        long size = sizeOf(steps);
        held.addAndGet(size);
        memory.take(size);
        if (enqueue(new Steps(steps, pass))) {
            Thread.ofVirtual().name("link-writer").start(this::run);
        }
    }

    /** Returns whether a thread must be started. */
    private synchronized boolean enqueue(Steps steps) {
        waiting.addLast(steps);
        boolean wasRunning = isRunning;
        isRunning = true;
        return !wasRunning;
    }

    private synchronized Optional<Steps> next() {
        isRunning = !waiting.isEmpty();
        return Optional.ofNullable(waiting.pollFirst());
    }

    private void run() {
        for (Optional<Steps> steps = next(); steps.isPresent(); steps = next()) {
            long size = sizeOf(steps.get().all());
            long bytes = bytesOf(steps.get().all());
            var _ = apply(steps.get()).whenComplete((_, fault) -> settle(size, bytes, fault));
        }
    }

    private CompletableFuture<Void> apply(Steps steps) {
        try {
            steps.pass().await();
            for (MirrorStep step : steps.all()) {
                step.applyTo(session);
            }
            return session.committed();
        } catch (ConsensusException | RequestException | SourceException | InterruptedException e) {
            return CompletableFuture.failedFuture(e);
        } catch (RuntimeException defect) {
            LOG.log(Level.WARNING, "Failed to append to a mirror topic, will retry", defect);
            return CompletableFuture.failedFuture(defect);
        }
    }

    private void settle(long size, long bytes, @Nullable Throwable fault) {
        if (fault == null) {
            listener.committed(bytes);
        } else if (hasEnded.compareAndSet(false, true)) {
            session.close();
            listener.failed(
                    fault instanceof CompletionException && fault.getCause() != null ? fault.getCause() : fault);
        }
        held.addAndGet(-size);
        memory.giveBack(size);
        listener.freed();
    }

    /** Drops the steps that have not been proposed yet. */
    void close() {
        hasEnded.set(true);
        session.close();
    }

    private static long bytesOf(List<MirrorStep> steps) {
        return steps.stream().mapToLong(MirrorStep::bytes).sum();
    }

    private static long sizeOf(List<MirrorStep> steps) {
        return bytesOf(steps) + (long) BYTES_OF_A_STEP * steps.size();
    }
}
