package io.gokafka.raft.replica;

import io.gokafka.api.consensus.Durability;
import io.gokafka.api.storage.BegunSync;
import io.gokafka.api.storage.PartitionLog;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Syncs a log outside of the group's mailbox. Appends go on during a sync, and the next sync covers them all.
 *
 * <p><b>Threading.</b> For the group's thread, except for the sync itself, whose end is posted to that thread.
 */
public final class LogSyncer {
    /** One sync. The group's thread does the sync itself when the group cannot wait for its turn. */
    private final class Sync implements PendingSync {
        private final ReentrantLock lock = new ReentrantLock();
        private final CompletableFuture<Long> done = new CompletableFuture<>();
        private Optional<BegunSync> begun = Optional.empty();

        @Override
        public boolean share() {
            if (!lock.tryLock()) {
                return false;
            }
            try {
                unlessDone(() -> begun = log.beginSharedSync());
                return begun.isPresent();
            } finally {
                lock.unlock();
            }
        }

        @Override
        public boolean awaitShared() {
            lock.lock();
            try {
                unlessDone(() -> begun.ifPresent(sync -> sync.await().ifPresent(done::complete)));
                begun = Optional.empty();
                return done.isDone();
            } finally {
                lock.unlock();
            }
        }

        @Override
        public void await() {
            lock.lock();
            try {
                if (!awaitShared()) {
                    unlessDone(() -> done.complete(log.sync()));
                }
            } finally {
                lock.unlock();
            }
        }

        /** Skips the step when the sync has ended, because the log may be closed by then. */
        private void unlessDone(Runnable step) {
            try {
                if (!done.isDone()) {
                    step.run();
                }
            } catch (Throwable fault) {
                done.completeExceptionally(fault);
            }
        }

        @Override
        public void report() {
            owner.post(() -> ended(this));
        }

        long result() {
            try {
                return done.join();
            } catch (CompletionException e) {
                throw e.getCause() instanceof RuntimeException fault ? fault : e;
            }
        }
    }

    private final PartitionLog log;
    private final Durability durability;
    private final Mailbox owner;
    private final Consumer<PendingSync> syncs;
    private final LongConsumer onDurable;
    private long wanted;
    private @Nullable Sync running;

    /**
     * Starts no sync yet. A failed sync throws in a task of the mailbox, or in {@link #quiesce}.
     *
     * @param syncs runs a sync outside of the mailbox
     * @param onDurable gets the index up to which the log is durable, on the group's thread
     */
    public LogSyncer(
            PartitionLog log,
            Durability durability,
            Mailbox owner,
            Consumer<PendingSync> syncs,
            LongConsumer onDurable) {
        this.log = log;
        this.durability = durability;
        this.owner = owner;
        this.syncs = syncs;
        this.onDurable = onDurable;
    }

    /** Requests a sync up to an index. The result goes to {@code onDurable}. */
    public void request(long index) {
        if (durability == Durability.OS) {
            onDurable.accept(index); // this durability needs no sync
            return;
        }
        wanted = Math.max(wanted, index);
        if (running == null) {
            start();
        }
    }

    private void start() {
        Sync sync = new Sync();
        running = sync;
        syncs.accept(sync);
    }

    @SuppressWarnings("ReferenceEquality") // identity: whether the sync is still the running one
    private void ended(Sync sync) {
        if (running != sync) {
            return; // awaited by quiesce
        }
        running = null;
        long durable = sync.result();
        onDurable.accept(durable);
        if (wanted > durable) {
            start();
        }
    }

    /** Waits for the running sync, and drops further requests. Needed before a truncation. */
    public void quiesce() {
        Sync sync = running;
        running = null;
        wanted = 0;
        if (sync != null) {
            sync.await();
            onDurable.accept(sync.result());
        }
    }
}
