package io.gokafka.raft.builtin;

import io.gokafka.api.BrokerId;
import io.gokafka.api.consensus.Durability;
import io.gokafka.api.storage.PartitionLog;
import io.gokafka.api.storage.ReplicaStore;
import io.gokafka.api.storage.Snapshot;
import io.gokafka.raft.RaftSettings;
import io.gokafka.raft.replica.ElectionRate;
import io.gokafka.raft.replica.LogSyncer;
import io.gokafka.raft.replica.LogVoters;
import io.gokafka.raft.replica.Mailbox;
import io.gokafka.raft.replica.ReplicaOptions;
import io.gokafka.raft.replica.Snapshots;
import io.gokafka.raft.replica.UncleanElection;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/**
 * The state and services that all parts of a replica share. Confined to the group's thread.
 *
 * @param options the replica's configuration
 * @param mailbox the group's thread
 * @param transport sends to the other replicas
 * @param logState the log's bounds, commit index and voters
 * @param termState term, vote and leader
 * @param peers the reachable replicas
 * @param proposals the proposals that are waiting to be appended or committed
 * @param syncer makes the log durable
 * @param snapshots the stored snapshot
 * @param ticker drives retries and timeouts
 * @param publish publishes the replica's state to other threads; runs before listeners are told
 */
record GroupContext(
        ReplicaOptions options,
        Mailbox mailbox,
        GroupTransport transport,
        LogState logState,
        TermState termState,
        Peers peers,
        Proposals proposals,
        LogSyncer syncer,
        Snapshots snapshots,
        Ticker ticker,
        Runnable publish) {
    /**
     * Loads the replica's stored state.
     *
     * @param tick drives retries and timeouts; returns whether work is still pending
     */
    static GroupContext open(
            ReplicaOptions options, Mailbox mailbox, GroupTransport transport, BooleanSupplier tick, Runnable publish) {
        ReplicaStore store = options.store();
        Optional<Snapshot> snapshot = store.snapshots().load();
        LogState logState =
                new LogState(store.log(), new LogVoters(options.spec(), store.log(), store.snapshots()), snapshot);
        Proposals proposals = new Proposals();
        LongConsumer onDurable = index -> durableUpTo(index, logState, proposals);
        return new GroupContext(
                options,
                mailbox,
                transport,
                logState,
                new TermState(options),
                new Peers(options.self(), transport, logState),
                proposals,
                new LogSyncer(store.log(), options.durability(), mailbox, options.syncs(), onDurable),
                new Snapshots(store.snapshots(), snapshot),
                new Ticker(options.timers(), mailbox, tick),
                publish);
    }

    private static void durableUpTo(long index, LogState logState, Proposals proposals) {
        logState.durableUpTo(index);
        proposals.durableUpTo(logState.durable());
    }

    BrokerId self() {
        return options.self();
    }

    RaftSettings settings() {
        return options.settings();
    }

    ReplicaStore store() {
        return options.store();
    }

    PartitionLog log() {
        return options.store().log();
    }

    long now() {
        return options.timers().nanos();
    }

    long wallMillis() {
        return options.timers().wallMillis();
    }

    /** See {@link ElectionRate#count}. */
    void countElectionEvent() {
        options.electionRate().count(now());
    }

    /** Runs a task on the group's thread after a delay. */
    void after(Duration delay, Runnable task) {
        options.timers().after(delay, () -> mailbox.post(task));
    }

    /**
     * Like {@link #after}, but does not wake the group for a task that is no longer wanted.
     *
     * @param isWanted evaluated on the timer thread, so the task must check again when it runs
     */
    void afterIf(Duration delay, BooleanSupplier isWanted, Runnable task) {
        options.timers().after(delay, () -> {
            if (isWanted.getAsBoolean()) {
                mailbox.post(task);
            }
        });
    }

    /**
     * Runs blocking work on another thread, and passes the result to {@code next} on the group's thread.
     *
     * @param counts whether a failure of the work should fail the replica; evaluated on the group's thread
     */
    <T> void async(Supplier<T> work, Consumer<T> next, BooleanSupplier counts) {
        options.reads().execute(() -> {
            try {
                T result = work.get();
                mailbox.post(() -> next.accept(result));
            } catch (Throwable fault) {
                mailbox.post(() -> {
                    if (counts.getAsBoolean()) {
                        throw fault;
                    }
                });
            }
        });
    }

    /** Makes the log durable before the call returns. */
    void syncNow() {
        if (logState.durable() < logState.lastIndex()) {
            syncer.quiesce();
            long durable = options.durability() == Durability.OS ? logState.lastIndex() : log().sync();
            durableUpTo(durable, logState, proposals);
        }
    }

    /** Advances the commit index and tells the listener. Returns whether the index moved. */
    boolean commitTo(long index) {
        boolean moved = logState.commitTo(index);
        if (moved) {
            publish.run();
            options.listener().onCommit(logState.commit(), logState.highWatermark());
        }
        return moved;
    }

    boolean isVoter() {
        return logState.voters().contains(self());
    }

    /**
     * Whether this replica may coordinate elections: it must be a voter, neither in doubt nor left behind by an unclean election, and not
     * blank unless the group may be new.
     */
    boolean mayElect() {
        return isVoter()
                && !termState.doubt().isOpen()
                && !isLeftBehind()
                && (options.spec().mayBeNew().getAsBoolean() || !termState.blank());
    }

    boolean isLeftBehind() {
        return UncleanElection.isLeftBehind(
                options.spec(), termState.term(), logState.end().term());
    }
}
